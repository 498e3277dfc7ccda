import type { JsonText } from '#core/base/json-text.ts';
import { planVersion } from '#core/canvas/plan.ts';
import type { AttemptReport, Reports } from '#core/workflow/decide/observation.ts';
import type { StoredRun } from '#core/workflow/state/advance.ts';
import type { Slots } from '#core/workflow/state/slots.ts';
import type { Workers } from '#core/workflow/status/whereabouts.ts';

/** All that a new leader needs of a run with nothing in flight. It need not plan a hundred thousand runs that only wait. */
export interface Waits {
  /** What decides the route of each task that is due, or that is scheduled. */
  readonly tasks: readonly (readonly [task: string, queue: string | null, priority: number | null, isDue: boolean])[];
  readonly defaultQueue?: string | undefined;
  readonly alarmAtMs?: number | undefined;
  readonly total: number;
  readonly done: number;
}

/** All that changes of a small run. It is always in its first round, and never cancelled. */
export interface SmallState {
  readonly rev: number;
  /** Milliseconds since 1970, by the clock of its Redis. */
  readonly begunAtMs: number;
  readonly slots: Slots;
  readonly kept: ReadonlyMap<number, JsonText>;
  /** Messages for a broker on another server, until that has them. */
  readonly outbox: readonly string[];
  /** The TaskQueues of the tasks that wait or run, by slot. Those who show the run know no routes. */
  readonly queues: ReadonlyMap<number, string>;
  readonly workers: Workers;
  /** What running tasks have said of their progress, if that may be shown. */
  readonly reports: Reports;
  /** Redis has lost the run, and with it what was in flight. The engine has to begin a new round. */
  readonly isLost: boolean;
  readonly waits?: Waits | undefined;
}

/** The stored form. Other versions read it: add fields, but never change their meaning. */
interface Stored {
  readonly rev: number;
  readonly plan: number;
  readonly at: number;
  readonly slots: string;
  readonly kept?: readonly (readonly [number, JsonText])[] | undefined;
  readonly outbox?: readonly string[] | undefined;
  readonly queues?: readonly (readonly [number, string])[] | undefined;
  readonly workers?: readonly (readonly [number, { attempt: number; worker: string }])[] | undefined;
  readonly reports?: readonly (readonly [number, AttemptReport])[] | undefined;
  readonly lost?: true | undefined;
  readonly waits?: Waits | undefined;
}

export function smallStateText(state: SmallState): string {
  const { rev, begunAtMs, slots, kept, outbox, queues, workers, reports, isLost } = state;
  return JSON.stringify({
    rev,
    plan: planVersion,
    at: begunAtMs,
    slots: hexOf(slots),
    kept: kept.size === 0 ? undefined : [...kept],
    outbox: outbox.length === 0 ? undefined : outbox,
    queues: queues.size === 0 ? undefined : [...queues],
    workers: workers.size === 0 ? undefined : [...workers],
    reports: reports.size === 0 ? undefined : [...reports],
    lost: isLost || undefined,
    waits: isLost ? undefined : state.waits,
  } satisfies Stored);
}

/** Whether two texts differ in nothing but the revision, which stands first. */
export function isSameSmallState(one: string, other: string): boolean {
  return one.slice(one.indexOf(',')) === other.slice(other.indexOf(','));
}

/** Undefined for a damaged text, and for a run that another version has planned. */
export function parseSmallState(text: string): SmallState | undefined {
  try {
    const { rev, plan, at, slots, kept, outbox = [], queues, workers, reports, lost } = JSON.parse(text) as Stored;
    if (plan !== planVersion || !Number.isFinite(rev + at)) return undefined;
    const maps = { kept: new Map(kept), queues: new Map(queues), workers: new Map(workers), reports: new Map(reports) };
    return { rev, begunAtMs: at, slots: new Uint8Array(Buffer.from(slots, 'hex')), outbox, isLost: !!lost, ...maps };
  } catch {
    return undefined;
  }
}

/** Undefined if the run has to be planned. */
export function waitsIn(text: string): (Waits & { readonly begunAtMs: number }) | undefined {
  try {
    const { plan, at, waits } = JSON.parse(text) as Stored;
    return plan === planVersion && waits?.tasks.every(Array.isArray) === true ? { ...waits, begunAtMs: at } : undefined;
  } catch {
    return undefined;
  }
}

const hexBytes = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, '0'));

export function hexOf(slots: Slots): string {
  let text = '';
  for (const byte of slots) text += hexBytes[byte] ?? '';
  return text;
}

/** The same run as the engine stores it. */
export function storedRunOf(
  { rev, begunAtMs, slots, kept, outbox }: SmallState,
  { uid, digest }: { readonly uid: string; readonly digest: string },
): StoredRun {
  const head = { uid, digest, rev, begunAtMs, planVersion, round: 0, roundsAt: [], retried: 0, cancelled: '' } as const;
  return { head, slots, kept, outbox, maps: new Map(), ledger: new Map() };
}
