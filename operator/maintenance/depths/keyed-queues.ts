// Derives facts about keyed queues (TaskQueues with `perKey` or `unique`) from a reading of queue depths, such as how
// many of their messages a worker could start now. Autoscaling and backpressure use these instead of the raw depth.
import type { KeyRules } from '#core/queues/traffic/key-rules.ts';
import { parseTrafficRules } from '#core/queues/traffic/traffic-rules.ts';
import type { KeyedQueueLoad } from '#core/runs/workflow/decide/backpressure.ts';
import type { StoredRules } from '#io/brokers/broker-depths.ts';
import type { DepthReading } from './depth-reading.ts';

/** Caches the parsed rules, because many callers query each reading. */
const parsed = new WeakMap<ReadonlyMap<string, StoredRules>, ReadonlyMap<string, KeyRules>>();

/** The queues whose stored rules have `perKey` or `unique`. */
export function keyedQueues({ rules }: Pick<DepthReading, 'rules'>): ReadonlyMap<string, KeyRules> {
  if (rules === undefined) return new Map();
  const found =
    parsed.get(rules) ??
    new Map(
      [...rules].flatMap(([queue, { text }]) => {
        const { byKey } = parseTrafficRules(text);
        return byKey === undefined ? [] : [[queue, byKey] as const];
      }),
    );
  parsed.set(rules, found);
  return found;
}

/**
 * The number of waiting messages in a queue, excluding those that wait for a permit of their key, for a debounce, or
 * for their primary call.
 */
export function waitingForWorkers(
  reading: Pick<DepthReading, 'waiting' | 'keyQueues' | 'rules'>,
  queue: string,
): number {
  const waiting = reading.waiting.get(queue) ?? 0;
  const keyQueues = reading.keyQueues?.get(queue);
  return keyQueues === undefined || !keyedQueues(reading).has(queue)
    ? waiting
    : waiting - keyQueues.parked + keyQueues.startable;
}

/** Collects what backpressure needs to know about each keyed queue. */
export function keyedQueueFactsOf(
  reading: Pick<DepthReading, 'waiting' | 'keyQueues' | 'rules'>,
): ReadonlyMap<string, KeyedQueueLoad> {
  const facts = new Map<string, KeyedQueueLoad>();
  for (const [queue, { parked, isFull = false, keyless = 0 }] of reading.keyQueues ?? []) {
    const rules = keyedQueues(reading).get(queue);
    const unsorted = (reading.waiting.get(queue) ?? parked) - parked;
    if (rules !== undefined) facts.set(queue, { isRoundRobin: rules.key !== undefined, isFull, unsorted, keyless });
  }
  return facts;
}

/** Whether messages have just arrived that cannot trigger a scale-up until they are sorted into per-key queues. */
export function hasNewUnsorted(before: DepthReading | undefined, after: DepthReading): boolean {
  const isUnsorted = ({ waiting, keyQueues }: DepthReading, queue: string): boolean =>
    (waiting.get(queue) ?? 0) > (keyQueues?.get(queue)?.parked ?? 0);
  const isBusy = (queue: string): boolean => after.taken?.some((taken) => taken.queue === queue) === true;
  return [...keyedQueues(after).keys()].some(
    (queue) => isUnsorted(after, queue) && !(before !== undefined && isUnsorted(before, queue)) && !isBusy(queue),
  );
}
