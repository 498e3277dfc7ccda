// Counts the items of a map whose input is the output of a map with `chunk` or `batch`, and so consists of many lists.
// The lists are counted incrementally, because together they may not fit in memory.
import { limits } from '#core/base/limits.ts';
import { itemCount } from '#core/celery/values/list-parts.ts';
import { NotAList } from '../state/items.ts';
import { TextsLeft, type TextOrUnfetched } from '../state/unfetched-texts.ts';
import type { RunState } from '../state/run-state.ts';

/**
 * The lengths of the lists that were counted so far, by the state slot of their map. The key is the run's `items`, so
 * an entry lives as long as that cache.
 */
const counted = new WeakMap<RunState['items'], Map<number, number[]>>();

/** Whether counting has begun for this map. If so, all its lists were found, and together they are not too long. */
export function areCounted(known: RunState['items'], slot: number): boolean {
  return counted.get(known)?.has(slot) === true;
}

/**
 * Returns the number of items in each of these lists. Lists in the store are fetched in portions, and a list that was
 * counted is not read again. Throws `TextsLeft`, `NotAList`.
 */
export function countItems(
  known: RunState['items'],
  { slot: map, path }: { readonly slot: number; readonly path: string },
  lists: { readonly count: number; readonly at: (index: number) => TextOrUnfetched },
): readonly number[] {
  const byMap = counted.get(known) ?? new Map<number, number[]>();
  counted.set(known, byMap);
  const counts = byMap.get(map) ?? [];
  byMap.set(map, counts);
  const slots: number[] = [];
  let length = 0;
  for (let index = counts.length; index < lists.count && length < limits.fetchedBytes; index += 1) {
    const list = lists.at(index);
    if (typeof list !== 'string') {
      slots.push(...list.slots);
      length += list.length;
    } else if (slots.length === 0) counts.push(countOf(list, path));
  }
  if (slots.length > 0) throw new TextsLeft({ slots, length });
  return counts;
}

function countOf(list: string, path: string): number {
  const count = itemCount(list);
  if (count === undefined) throw new NotAList(`${path}: the input is not a list of lists`);
  return count;
}
