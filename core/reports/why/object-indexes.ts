// Lookups of TaskQueues, WorkerPools and runs by name or queue, for the diagnoses in this folder. They use cached
// indexes, because the dashboard diagnoses every queue and pool against the same lists.
import type { ObservedPool, ObservedQueue, ObservedRun } from './why.ts';

/* Builds a lookup that indexes each list once. The lists must never change. */

function indexedLookup<Item>(keysOf: (item: Item) => readonly string[]) {
  const indexes = new WeakMap<readonly Item[], Map<string, Item[]>>();
  const indexOf = (items: readonly Item[]): Map<string, Item[]> => {
    const index = new Map<string, Item[]>();
    for (const item of items) {
      for (const key of keysOf(item)) {
        const same = index.get(key) ?? [];
        same.push(item);
        index.set(key, same);
      }
    }
    indexes.set(items, index);
    return index;
  };
  return (items: readonly Item[], keys: readonly string[]): readonly Item[] => {
    const index = indexes.get(items) ?? indexOf(items);
    return [...new Set(keys.flatMap((key) => index.get(key) ?? []))];
  };
}

/** Returns a key that is equal for TaskQueues that refer to the same queue in the broker. */
export function queueLocationOf({ metadata, spec }: ObservedQueue): string {
  return `${spec.connection} ${spec.queueName ?? metadata.name}`;
}

export const queuesByName = indexedLookup<ObservedQueue>(({ metadata }) => [metadata.name]);
export const queuesByLocation = indexedLookup<ObservedQueue>((queue) => [queueLocationOf(queue)]);
export const runsByName = indexedLookup<ObservedRun>(({ metadata }) => [metadata.name]);
export const poolsByQueue = indexedLookup<ObservedPool>(({ spec }) => spec.queues);
