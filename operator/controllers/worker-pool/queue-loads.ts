// Computes the load of each queue for autoscaling: its waiting tasks, those that the operator holds back for
// backpressure, and those in flight, reduced to what the queue's rate and concurrency limits would let start soon.
import { defined } from '#core/base/defined.ts';
import { startableKeyedLoad } from '#core/pools/scaling/keyed-demand.ts';
import type { QueueLoad } from '#core/pools/scaling/divide-demand.ts';
import { startingSoon, throttledLoad } from '#core/pools/scaling/starting-soon.ts';
import { parseTrafficRules } from '#core/queues/traffic/traffic-rules.ts';
import type { StoredRules } from '#io/brokers/broker-depths.ts';
import { type DepthReading, hasUnseenTask, takenFromQueues } from '../../maintenance/depths/depth-reading.ts';

interface LoadSources {
  readonly reading: DepthReading;
  readonly poolKeyOf: (podUid: string) => string | undefined;
  readonly tasksPerSlotOf: (queue: string) => number;
}

/**
 * Returns the load of each queue, or none while the claimed messages are unknown. Of a queue that the broker has not
 * counted, only the tasks in flight and the parked ones count, because workers can get no others.
 */
export function loadsOf(queueNames: ReadonlySet<string>, sources: LoadSources): ReadonlyMap<string, QueueLoad> {
  const { taken } = sources.reading;
  const loads = new Map<string, { waiting: number; held: number; inFlight: Map<string, number> }>();
  if (taken === undefined) return loads;
  for (const queue of queueNames) loads.set(queue, { ...unclaimedOf(sources.reading, queue), inFlight: new Map() });
  for (const { podUid, queue, count } of takenFromQueues(taken, [...queueNames])) {
    const inFlight = loads.get(queue)?.inFlight;
    if (inFlight === undefined) continue;
    const key = sources.poolKeyOf(podUid) ?? '';
    inFlight.set(key, (inFlight.get(key) ?? 0) + count);
  }
  return new Map([...loads].map(([queue, load]) => [queue, applyQueueLimits(queue, load, sources)]));
}

function unclaimedOf(reading: DepthReading, queue: string): Pick<QueueLoad, 'waiting' | 'held'> {
  const waiting = hasUnseenTask(reading, queue) ? 1 : reading.waiting.get(queue);
  if (waiting === undefined) return { waiting: reading.keyQueues?.get(queue)?.parked ?? 0, held: 0 };
  // One pod can receive all the countdowns that workers have republished before their eta.
  const due = Math.max(Math.min(waiting, 1), waiting - (reading.schedule?.republished?.get(queue) ?? 0));
  return { waiting: due, held: reading.held.get(queue) ?? 0 };
}

function applyQueueLimits(queue: string, load: QueueLoad, { reading, tasksPerSlotOf }: LoadSources): QueueLoad {
  const stored = reading.rules?.get(queue);
  if (stored === undefined) return load;
  const rules = parseTrafficRules(stored.text);
  const keyQueues = reading.keyQueues?.get(queue);
  if (rules.byKey === undefined) return startableLoad(load, stored);
  const byKey = startableKeyedLoad(load, { rules: rules.byKey, keyQueues, tasksPerSlot: tasksPerSlotOf(queue) });
  const soon = startableLoad(byKey, stored);
  // Merged duplicates bypass the limits of their queue, so they need a worker. A worker also parks messages when the
  // operator cannot.
  const needsOneWorker =
    keyQueues?.hasMerged === true || (load.waiting > 0 && reading.failingMaintenance?.has(queue) === true);
  return needsOneWorker ? { ...soon, waiting: Math.max(1, soon.waiting) } : soon;
}

/** Applies the limits of the whole queue. A throttled key is already left out of `KeyQueuesLoad.startable`. */
function startableLoad(load: QueueLoad, { text, nextInMs, throttled }: StoredRules): QueueLoad {
  const soon = startingSoon(load, parseTrafficRules(text), nextInMs);
  return throttled === undefined || throttled.isByKey === true ? soon : throttledLoad(soon, nextInMs);
}

/**
 * Maximum number of predicted tasks that the rules of a queue would let start at once. They may all have the same key.
 */
export function maxStartsOf(reading: DepthReading, queue: string, inFlight: QueueLoad['inFlight']): number {
  const stored = { text: '', ...reading.rules?.get(queue), nextInMs: 0 };
  const rules = parseTrafficRules(stored.text);
  const perKeyRules = defined({ maxInFlight: rules.byKey?.maxInFlight, everyMs: rules.byKey?.everyMs });
  const all = startableLoad({ waiting: Number.MAX_SAFE_INTEGER, held: 0, inFlight }, stored);
  return startingSoon({ ...all, inFlight: new Map() }, perKeyRules, 0).waiting;
}

/** The fields of `AdaptiveObservation` that follow from the rules of queues. */
export interface QueueLimits {
  readonly throttled: number;
  readonly usableSlots: number;
}

/** `load` is the result of `loadsOf`. A queue is throttled if its rules hide some of its waiting tasks from that load. */
export function limitsOf(reading: DepthReading, queue: string, load: QueueLoad, poolKey: string): QueueLimits {
  const stored = reading.rules?.get(queue);
  if (stored === undefined) return { throttled: 0, usableSlots: Infinity };
  const startable = load.waiting + load.held;
  const own = load.inFlight.get(poolKey) ?? 0;
  const isThrottled = (reading.waiting.get(queue) ?? 0) + (reading.held.get(queue) ?? 0) > startable;
  const all = { ...load, waiting: Number.MAX_SAFE_INTEGER, held: 0 };
  return {
    throttled: isThrottled ? startable + own : 0,
    usableSlots: own + startableLoad(all, { ...stored, nextInMs: 0 }).waiting,
  };
}
