// The request handlers through which Python tasks in a local run use the in-memory broker, results, large values and
// chord counters.
import type { LocalEngine } from '../local-engine.ts';
import { fallbackQueue, type LocalQueues } from '../local-queues.ts';
import type { RequestHandlers, PythonRequest } from './link-server.ts';

export interface StoreHandlersOptions {
  readonly local: LocalEngine;
  readonly queues: LocalQueues;
  readonly clock: { readonly nowMs: () => number };
  /** Whether the clock of the run differs from the system clock. */
  readonly differsFromSystemClock: () => boolean;
  /**
   * Called for each message that a task sends and that the Workflow does not wait for, with its task id and the
   * sender's process id.
   */
  readonly onSent?: (id: string, pid: number) => void;
}

interface PublishRequest extends PythonRequest {
  readonly id: string;
  readonly isOfWorkflow: boolean;
  readonly queue: string;
  readonly priority: number;
  readonly text: string;
}

interface StoreRequest {
  readonly id: string;
  readonly text: string;
}

interface CountJoinedRequest {
  readonly run: string;
  readonly key: string;
  readonly member: string;
  readonly bytes: number;
}

interface ChordRequest {
  readonly groupId: string;
}

/** Returns the handlers for the requests of `transport.py`, `result_backend.py` and `pool_parts.py`. */
export function createStoreHandlers({
  local,
  queues,
  clock,
  differsFromSystemClock,
  onSent,
}: StoreHandlersOptions): RequestHandlers {
  const { broker, results } = local;
  const latestOrderById = new Map<string, number>();
  return {
    ...chordHandlers(local),
    ...valueHandlers(local),
    publish: ({ id, pid, isOfWorkflow, queue, priority, text }: PublishRequest) => {
      if (!isOfWorkflow) onSent?.(id, pid);
      // Any queue name is accepted: unknown ones go to the fallback queue. The message itself keeps the name that it
      // was sent to.
      return broker.publish([{ queue: queues.names.includes(queue) ? queue : fallbackQueue, priority, text }]);
    },
    revoke: ({ ids, terminate }: { readonly ids: readonly string[]; readonly terminate: boolean }) =>
      broker.revoke(new Set(ids), terminate),
    ownTime: () => (differsFromSystemClock() ? clock.nowMs() : undefined),
    read: ({ ids }: { readonly ids: readonly string[] }) => results.read(ids),
    store: ({ id, text }: StoreRequest) => results.store([{ id, text }]),
    forget: ({ id }: Pick<StoreRequest, 'id'>) => results.forget([id]),
    note: async ({ id, text, order }: StoreRequest & { readonly order: number }) => {
      if (order < (latestOrderById.get(id) ?? 0)) return;
      latestOrderById.set(id, order);
      await results.store([{ id, text }]);
    },
  };
}

function valueHandlers({ values, joins }: LocalEngine): RequestHandlers {
  return {
    putValue: ({ name, base64 }: { readonly name: string; readonly base64: string }) =>
      values.put(parseValueName(name), Buffer.from(base64, 'base64')),
    getValue: async ({ name }: { readonly name: string }) =>
      (await values.get(parseValueName(name)))?.toString('base64'),
    keptTexts: ({ run, fields }: { readonly run: string; readonly fields: readonly string[] }) =>
      joins.readRetained(run, fields),
    countJoined: ({ run, key, member, bytes }: CountJoinedRequest) => joins.count(run, key, member, bytes),
  };
}

function chordHandlers({ chords }: LocalEngine): RequestHandlers {
  return {
    expectMembers: ({ groupId, members }: ChordRequest & { readonly members: number }) =>
      chords.expect(groupId, members),
    nestMembers: ({ groupId, nesting }: ChordRequest & { readonly nesting: string }) => chords.nest(groupId, nesting),
    addMember: ({ groupId }: ChordRequest) => chords.addMember(groupId),
    reportMember: async (report: Parameters<typeof chords.report>[0]) => {
      if ((await chords.report(report)) === undefined) return undefined;
      const whole = { entries: await chords.entries(report.groupId), nesting: await chords.nesting(report.groupId) };
      await chords.finish(report.groupId);
      return whole;
    },
  };
}

function parseValueName(name: string): { readonly run: string; readonly digest: string } {
  const [run = '', digest = ''] = name.split('/');
  return { run, digest };
}
