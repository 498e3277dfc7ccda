// Computes the demand of a keyed queue (`perKey` or `unique`) for the autoscaler. Only tasks that can start soon count,
// so that a pool does not scale up for tasks that are blocked by the limits of their key.
import type { KeyRules } from '#core/queues/traffic/key-rules.ts';
import type { QueueLoad } from './divide-demand.ts';

/** The counts of a queue's per-key queues, from a reading of its depth. */
export interface KeyQueuesLoad {
  readonly parked: number;
  readonly startable: number;
  readonly fullKeys: number;
  readonly needsWorker?: true;
}

export interface KeyedQueue {
  readonly rules: Pick<KeyRules, 'maxInFlight' | 'everyMs'>;
  /** Undefined until the queue's messages are first sorted by key. */
  readonly keyQueues: KeyQueuesLoad | undefined;
  /** The lowest value among the pools that serve the queue. */
  readonly tasksPerSlot: number;
}

/**
 * Returns the load without the tasks that wait for their key, their debounce or their primary call. Whether a message
 * does is known only after it has been sorted by key.
 */
export function startableKeyedLoad(load: QueueLoad, { rules, keyQueues, tasksPerSlot }: KeyedQueue): QueueLoad {
  if (keyQueues === undefined) return { ...load, waiting: 0, held: 0 };
  const inFlight = [...load.inFlight.values()].reduce((sum, count) => sum + count, 0);
  // A key's permit stays taken for a moment after its task has ended, and its pod is needed for the next task.
  const starts = keyQueues.startable + Math.max(0, keyQueues.fullKeys - inFlight);
  // Each permit occupies a slot that works through many tasks. So the permits are multiplied by `tasksPerSlot`, by
  // which the autoscaler divides.
  const backlog = rules.maxInFlight === undefined ? starts : (starts + inFlight) * tasksPerSlot - inFlight;
  const waiting = Math.max(Math.min(keyQueues.parked, Math.floor(backlog)), keyQueues.needsWorker === true ? 1 : 0);
  // The keys of held tasks are unknown. Backpressure releases enough of them to show what can start.
  const isUnlimited =
    rules.maxInFlight === undefined && rules.everyMs === undefined && keyQueues.startable > keyQueues.parked / 2;
  return { ...load, waiting, held: isUnlimited ? load.held : 0 };
}
