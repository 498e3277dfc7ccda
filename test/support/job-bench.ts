// A harness for unit tests of the leader's background jobs. It runs them with the operator's real job runner, on fake
// connections that the test opens and closes, and with a manual clock.
import type { ConnectionRef, ConnectionState } from '#operator/connections/connection-state.ts';
import type { DepthReading } from '#operator/maintenance/depths/depth-reading.ts';
import { Depths } from '#operator/maintenance/depths/depths.ts';
import type { Job, JobDeps } from '#operator/maintenance/job.ts';
import { runJobs } from '#operator/maintenance/run-jobs.ts';
import { ManualClock } from './hand-clock.ts';

/** Starts the jobs. Returns the clock, the log entries, and functions that change connections and queue depths. */
export function jobHarnessOf(jobs: Readonly<Record<string, Job>>, deps: object = {}, clock = new ManualClock()) {
  const [term, depths] = [new AbortController(), new Depths()];
  const states = new Map<string, ConnectionState>();
  const listeners = new Set<(ref: ConnectionRef) => void>();
  const connections = {
    get: ({ name }: ConnectionRef) => states.get(name) ?? { state: 'Opening' },
    listReady: () => [...states.values()].flatMap((state) => (state.state === 'Ready' ? state.connection : [])),
    subscribe: (listener: (ref: ConnectionRef) => void) => (listeners.add(listener), () => listeners.delete(listener)),
  };
  const logged: { level: string; message: string; fields: object }[] = [];
  const levels = ['debug', 'info', 'warn', 'error'].map(
    (level) => [level, (fields: object, message: string) => logged.push({ level, message, fields })] as const,
  );
  const defaults = { connections, depths, timers: clock, nowMs: () => clock.nowMs(), term: term.signal };
  runJobs(jobs, { ...defaults, log: Object.fromEntries(levels), ...deps } as unknown as JobDeps);
  const setState = (ref: ConnectionRef, state: object): void => {
    states.set(ref.name, state as ConnectionState);
    for (const listener of listeners) listener(ref);
  };
  return {
    ...{ clock, logged, depths },
    /** Marks a connection as ready. Call it again to set or clear its `refusal`. */
    open: (connection: { readonly ref: ConnectionRef; readonly broker?: object }, refusal?: object) =>
      setState(connection.ref, { state: 'Ready', connection, refusal }),
    close: (ref: ConnectionRef) => setState(ref, { state: 'Opening' }),
    /** Records the queue depths of a connection. Without `reading`, records that they could not be read. */
    read: (ref: ConnectionRef, reading?: Partial<DepthReading>) =>
      depths.record(ref, reading && { waiting: new Map(), held: new Map(), leases: [], ...reading }),
    end: () => term.abort(),
  };
}

export const refusal = { failure: { reason: 'WritesRefused', message: 'it is full' }, isHome: true };
