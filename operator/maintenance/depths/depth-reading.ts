// A snapshot of one connection's queues and workers (waiting, in-flight and dead messages, tasks that the operator
// holds back, and worker leases), and functions that diff two snapshots, so that only the affected TaskQueues and
// WorkerPools are reconciled.
import type { StoredEjection } from '#core/tasks/attempts/ejection.ts';
import { isNextSoon } from '#core/pools/scaling/starting-soon.ts';
import type { QueueOutage } from '#core/reports/why/queues/unavailable-queue.ts';
import type {
  UnknownTaskReport,
  KeyQueuesDepth,
  StoredRules,
  InFlightCount,
  WorkerLease,
} from '#io/brokers/broker-depths.ts';
import type { ScheduleReading } from '#io/brokers/schedule.ts';

/** The latest observation of one connection's queues, keyed by their names on the wire. */
export interface DepthReading {
  /** The number of waiting messages, including those parked in per-key queues. */
  readonly waiting: ReadonlyMap<string, number>;
  /** The depths of keyed queues, whose messages wait in per-key queues. */
  readonly keyQueues?: ReadonlyMap<string, KeyQueuesDepth>;
  /** The names of all keyed queues, including those that have no TaskQueue. */
  readonly keyedQueues?: ReadonlySet<string>;
  /** The keyed queues whose messages the operator keeps failing to sort into per-key queues, or to move back. */
  readonly failingMaintenance?: ReadonlySet<string>;
  readonly held: ReadonlyMap<string, number>;
  /** Tasks of Workflows that are not due yet, by queue. Absent when unknown. */
  readonly scheduled?: ReadonlyMap<string, number>;
  /** The messages that wait for their eta in the broker's schedule. */
  readonly schedule?: ScheduleReading;
  /** How many messages the workers of WorkerPools have claimed in total, by queue. */
  readonly takenEver?: ReadonlyMap<string, number>;
  /** Queues that workers outside of WorkerPools have been seen to consume from. */
  readonly servedElsewhere?: ReadonlySet<string>;
  /**
   * The number of consumers of each queue. Not every broker reports it. A busy Arpeggio worker does not count as a
   * consumer.
   */
  readonly listeners?: ReadonlyMap<string, number>;
  /** The number of dead letters, by queue. */
  readonly dead?: ReadonlyMap<string, number>;
  /** The Redis lists that contain messages with a priority, by queue. */
  readonly lists?: ReadonlyMap<string, readonly string[]>;
  /** Queues with messages in Redis lists that the queue's Celery workers do not read. */
  readonly unread?: ReadonlySet<string>;
  /** Those of `unread` whose pools have reported their lists. */
  readonly unreadByPools?: ReadonlySet<string> | undefined;
  /** Queues that currently refuse messages because they are full. */
  readonly full?: ReadonlySet<string>;
  /** Queues that cannot be used while the rest of the broker works. They are missing from `waiting`. */
  readonly outages?: ReadonlyMap<string, QueueOutage>;
  /** The messages that workers have claimed. Absent when unknown. */
  readonly taken?: readonly InFlightCount[];
  /** Queues from which workers claimed during the reading. `taken` may lack those messages. */
  readonly claimedMeanwhile?: ReadonlySet<string>;
  readonly leases: readonly WorkerLease[];
  /** The pods that were cordoned when `taken` was read, each with the milliseconds until it takes tasks again. */
  readonly cordoned?: ReadonlyMap<string, number>;
  /** The latest ejection of each pod that has had one, by UID. */
  readonly ejections?: ReadonlyMap<string, StoredEjection>;
  /** Tasks that workers claimed recently but have not registered. */
  readonly unknown?: readonly UnknownTaskReport[];
  /** The traffic rules that workers obey, by queue. */
  readonly rules?: ReadonlyMap<string, StoredRules>;
}

/** Returns a lookup in a list of a reading. It groups each list once, so that no reconcile goes through all workers. */
function lookupBy<T>(keyOf: (item: T) => string): (items: readonly T[], keys: readonly string[]) => readonly T[] {
  const indexes = new WeakMap<readonly T[], ReadonlyMap<string, readonly T[]>>();
  return (items, keys) => {
    const index = indexes.getOrInsertComputed(items, () => Map.groupBy(items, keyOf));
    return keys.flatMap((key) => index.get(key) ?? []);
  };
}

export const leasesOfPods = lookupBy<WorkerLease>(({ podUid }) => podUid);
export const takenFromQueues = lookupBy<InFlightCount>(({ queue }) => queue);
const takenByPods = lookupBy<InFlightCount>(({ podUid }) => podUid);

/** The reading with only the leases and the claimed messages of these pods. */
export function narrowToPods(reading: DepthReading, podUids: readonly string[]): DepthReading {
  const { leases, taken } = reading;
  return { ...reading, leases: leasesOfPods(leases, podUids), ...(taken && { taken: takenByPods(taken, podUids) }) };
}

/** The number of messages that workers have claimed from a queue. Undefined when unknown. */
export function inFlightOf(reading: DepthReading, queue: string): number | undefined {
  return reading.taken && takenFromQueues(reading.taken, [queue]).reduce((sum, { count }) => sum + count, 0);
}

/** The number of messages that consumers hold unacknowledged until their eta, so that RabbitMQ keeps them. */
export function heldEtasIn({ schedule }: DepthReading, queue: string): number {
  return schedule?.held?.get(queue) ?? 0;
}

/** Whether a queue seems idle only because its messages were claimed while the fleet was read in slices. */
export function hasUnseenTask(reading: DepthReading, queue: string): boolean {
  const { claimedMeanwhile, waiting } = reading;
  return claimedMeanwhile?.has(queue) === true && waiting.get(queue) === 0 && inFlightOf(reading, queue) === 0;
}

/** The queues that differ between two readings. All of them if there was no earlier reading. */
export function changedQueues(before: DepthReading | undefined, after: DepthReading): ReadonlySet<string> {
  if (before === undefined) return new Set([...after.waiting.keys(), ...outagesOf(after)]);
  const changed = queuesWithChangedClaims(before, after);
  for (const queue of [...outagesOf(before), ...outagesOf(after)])
    if (before.outages?.get(queue) !== after.outages?.get(queue)) changed.add(queue);
  for (const queue of after.waiting.keys()) if (!isQueueUnchanged(queue, before, after)) changed.add(queue);
  for (const queue of before.waiting.keys()) {
    if (!after.waiting.has(queue)) changed.add(queue);
  }
  return changed;
}

function outagesOf({ outages }: DepthReading): Iterable<string> {
  return outages?.keys() ?? [];
}

function isQueueUnchanged(queue: string, before: DepthReading, after: DepthReading): boolean {
  if (hasUnseenTask(before, queue) !== hasUnseenTask(after, queue)) return false;
  const [one, other] = [before, after].map(({ waiting, held, scheduled, schedule, dead, full, rules, keyQueues }) => {
    const { nextInMs = 0, ...rule } = { ...rules?.get(queue) };
    // Pods for the next task must start in time, even if nothing else changes on the queue.
    const isSoon = isNextSoon(nextInMs);
    const counts = [waiting, held, scheduled, schedule?.counts, schedule?.held, dead].map((each) => each?.get(queue));
    const details = JSON.stringify([keyQueues?.get(queue), rule]);
    return [...counts, full?.has(queue) ?? false, isSoon, details];
  });
  const isMaintenanceUnchanged = before.failingMaintenance?.has(queue) === after.failingMaintenance?.has(queue);
  return isMaintenanceUnchanged && one?.every((value, at) => value === other?.[at]) === true;
}

/** The queues whose claimed messages differ, by worker or by number. */
function queuesWithChangedClaims(before: DepthReading, after: DepthReading): Set<string> {
  if (before.taken === undefined || after.taken === undefined) {
    return new Set(before.taken === after.taken ? [] : after.waiting.keys());
  }
  const counts = new Map(before.taken.map((taken) => [holderOf(taken), taken]));
  const changed = new Set<string>();
  for (const taken of after.taken) {
    if (counts.get(holderOf(taken))?.count !== taken.count) changed.add(taken.queue);
    counts.delete(holderOf(taken));
  }
  for (const { queue } of counts.values()) changed.add(queue);
  return changed;
}

function holderOf({ podUid, incarnation, queue }: InFlightCount): string {
  return `${podUid}.${String(incarnation)}:${queue}`;
}

const reportedFields = [
  'loadingSinceMs',
  'loadingSlots',
  'startupError',
  'lacksBroker',
  'lacksResults',
  'refusedWrite',
  'clockOffsetSeconds',
] as const;

const nestedReportsOf = ({ gpu, command, replaced, downServer }: WorkerLease): string =>
  JSON.stringify([gpu, command, replaced, downServer]);

/** The pods whose workers report something new, and those that were cordoned or uncordoned. */
export function changedPods(before: DepthReading | undefined, after: DepthReading): ReadonlySet<string> {
  const past = new Map(before?.leases.map((lease) => [lease.podUid, lease]));
  const changed = after.leases.filter((lease) => {
    const { podUid, busy, slots, room, done, isLoading } = lease;
    const known = past.get(podUid);
    past.delete(podUid);
    if (known?.busy !== busy || known.slots !== slots || known.room !== room) return true;
    if (reportedFields.some((field) => known[field] !== lease[field])) return true;
    if (nestedReportsOf(known) !== nestedReportsOf(lease)) return true;
    return (
      (['running', 'batchSize'] as const).some((field) => known.done?.[field] !== done?.[field]) ||
      known.isLoading !== isLoading
    );
  });
  const wasCordoned = before?.cordoned ?? new Map<string, number>();
  const isCordoned = after.cordoned ?? new Map<string, number>();
  const toggled = [...wasCordoned.keys(), ...isCordoned.keys()].filter(
    (podUid) => wasCordoned.has(podUid) !== isCordoned.has(podUid),
  );
  return new Set([
    ...changed.map(({ podUid }) => podUid),
    ...past.keys(),
    ...toggled,
    ...changedEjections(before, after),
  ]);
}

function changedEjections(before: DepthReading | undefined, after: DepthReading): readonly string[] {
  const was = before?.ejections;
  const is = after.ejections;
  return [...(was?.keys() ?? []), ...(is?.keys() ?? [])].filter(
    (podUid) => JSON.stringify(was?.get(podUid)) !== JSON.stringify(is?.get(podUid)),
  );
}
