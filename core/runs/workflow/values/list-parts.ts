// Reassembles the results of a map with `chunk` or `batch` in the original order of its items. Each member of such a
// map returns a list of results. With `cache`, items are regrouped into cached and new ones, so one member may have
// items from all over the input. Its list is then cut into parts.
import type { JsonText } from '#core/base/json-text.ts';
import { joinListItems, listItems, type ItemSpan } from '#core/celery/values/list-parts.ts';
import type { TextOrUnfetched } from '../state/unfetched-texts.ts';
import type { CollectedList } from './collected-list.ts';

/** One part of the reassembled list: the results of the `nth` member, or `only` a span of them. */
export interface ListPart {
  readonly nth: number;
  readonly only?: ItemSpan;
}

/** Yields the parts of a list in order. */
export function* partsOf({ count, grouping }: CollectedList): Generator<ListPart> {
  if (grouping === undefined) for (let nth = 0; nth < count; nth += 1) yield { nth };
  else
    for (const { nth, ...only } of grouping.ranges())
      yield only.count === grouping.sizeOf(nth) ? { nth } : { nth, only };
}

/** Cuts parts out of the lists of members. Each list is split once, and released after its last part. */
export class PartCutter {
  readonly #items = new Map<number, readonly JsonText[]>();

  /** Returns the items without brackets. A list that has not been fetched is reported only with its first part. */
  cut(list: TextOrUnfetched, { nth, only }: ListPart): TextOrUnfetched {
    if (typeof list !== 'string') return (only?.from ?? 0) === 0 ? list : ('' as JsonText);
    if (only === undefined) return withoutBrackets(list);
    const items = this.#items.get(nth) ?? listItems(list) ?? [];
    if (only.from + only.count < items.length) this.#items.set(nth, items);
    else this.#items.delete(nth);
    return withoutBrackets(joinListItems(items.slice(only.from, only.from + only.count)));
  }
}

function withoutBrackets(list: JsonText): JsonText {
  return list.trim().slice(1, -1).trim() as JsonText;
}
