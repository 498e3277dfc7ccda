// Gives indexed access to the items of a map, whether they come from a list or a range in the spec, or from the results
// of earlier steps. Results are sliced as JSON text, and may have to be fetched from the run's store first.
import { elements, elementSpans } from '#core/base/json-span.ts';
import { stringifyJson, type JsonText } from '#core/base/json-text.ts';
import { limits } from '#core/base/limits.ts';
import { namedListOf, type MapStep } from '#core/runs/canvas/plan.ts';
import { isInlineValue } from '#core/celery/values/inline-value.ts';
import { listItems } from '#core/celery/values/list-parts.ts';
import { groupCount, type Grouping } from './item-groups.ts';
import { TextsLeft, type TextOrUnfetched, type UnfetchedTexts } from './unfetched-texts.ts';

/** The input of a map that iterates over the results of other steps. */
export interface MapInput {
  /** The input as one value. Undefined if there is none. */
  text(): TextOrUnfetched | undefined;
  /** One of the values from which the engine builds the list. */
  member(index: number): TextOrUnfetched;
}

/**
 * Locates the items of a map. For items that come from results, only positions are stored here: the texts belong to the
 * run, which may evict them to its store between uses.
 */
export interface ItemLocator {
  readonly count: number;
  item(index: number, input: MapInput): TextOrUnfetched;
}

/** The items of a map. */
export interface MapItems {
  readonly count: number;
  item(index: number): TextOrUnfetched;
}

/** The input of a map cannot be split into items. */
export class NotAList extends Error {
  override readonly name = 'NotAList';
}

/**
 * Returns the items of a map whose spec has a list or a range. Throws `NotAList`, also for more items than a map may
 * have.
 */
export function literalItems(map: MapStep): ItemLocator {
  const { over, path } = map;
  switch (over.from) {
    case 'List': {
      const { items } = over;
      return locatorOf(map, items.length, (index) => items[index] ?? missing(path, index));
    }
    case 'Range': {
      const { start, stop, step } = over;
      const count = Math.max(0, Math.ceil((stop - start) / step));
      return locatorOf(map, count, (index) => stringifyJson(start + index * step));
    }
    case 'Input':
      throw new NotAList(`${path}: the map has neither over nor range`);
  }
}

const notSplit =
  'is an array, a tensor or a frame, which only tasks can split; return a list instead, such as list(array) or ' +
  "frame.to_dict('records')";

/** The items of a list that arrived as one text. Throws `NotAList`. */
export function itemsOfText(map: MapStep, text: JsonText | undefined): ItemLocator {
  const { path } = map;
  const spans = text === undefined ? undefined : elementSpans(text);
  if (text !== undefined && isInlineValue(text)) throw new NotAList(`${path}: the input of the map ${notSplit}`);
  if (spans === undefined && namedListOf(map) !== undefined)
    throw new NotAList(
      `${path}: the result that map.over refers to is not a list; refer to a step that returns a list, or to a ` +
        'field as name.key',
    );
  if (spans === undefined) {
    const found = text === undefined ? 'the map receives no input' : 'the input of the map is not a list';
    throw new NotAList(`${path}: ${found}; set over or range, or make the previous step return a list`);
  }
  return locatorOf(map, spans.length / 2, (index, input) => {
    const listText = input.text();
    if (typeof listText !== 'string') return listText ?? missing(path, index);
    return listText.slice(spans[index * 2] ?? missing(path, index), spans[index * 2 + 1]) as JsonText;
  });
}

/** `count` values, each of which is one item. Throws `NotAList`. */
export function itemsOfMembers(map: MapStep, count: number): ItemLocator {
  return locatorOf(map, count, (index, input) => {
    const value = input.member(index);
    return typeof value === 'string' ? (value.trim() as JsonText) : value;
  });
}

/**
 * The items of several lists, concatenated or in the order of `grouping`. `counts` has the length of each. Throws
 * `NotAList`.
 */
export function itemsOfLists(map: MapStep, counts: readonly number[], grouping?: Grouping): ItemLocator {
  const ends = new Uint32Array(counts.length);
  counts.forEach((count, list) => (ends[list] = (ends[list - 1] ?? 0) + count));
  // Items are requested in order, so caching one parsed list for each group is enough.
  const parsed = new Map<number, readonly JsonText[]>();
  const maxCachedLists = grouping === undefined ? 1 : groupCount;
  const parse = (list: number, input: MapInput): readonly JsonText[] | UnfetchedTexts => {
    const text = input.member(list);
    if (typeof text !== 'string') return text;
    if (parsed.size >= maxCachedLists) parsed.clear();
    const items = listItems(text) ?? [];
    parsed.set(list, items);
    return items;
  };
  return locatorOf(map, ends.at(-1) ?? 0, (index, input) => {
    const position = grouping?.positionOf(index) ?? index;
    const list = listWith(ends, position);
    const items = parsed.get(list) ?? parse(list, input);
    return 'slots' in items ? items : (items[position - (ends[list - 1] ?? 0)] ?? missing(map.path, index));
  });
}

/** Finds the list that contains an item: the first one that ends after it. */
function listWith(ends: Uint32Array, index: number): number {
  let from = 0;
  let to = ends.length - 1;
  while (from < to) {
    const middle = (from + to) >> 1;
    if ((ends[middle] ?? 0) > index) to = middle;
    else from = middle + 1;
  }
  return from;
}

function locatorOf({ path }: MapStep, count: number, item: ItemLocator['item']): ItemLocator {
  if (count <= limits.mapItems) return { count, item };
  throw new NotAList(
    `${path}: the list has ${count} items, but a map accepts at most ${limits.mapItems}; split the list`,
  );
}

function missing(path: string, index: number): never {
  throw new RangeError(`${path}: has no item ${index}`);
}

/** The number of members of a map: one for each item, or for each chunk of items. */
export function memberCount({ chunk = 1 }: MapStep, { count }: Pick<MapItems, 'count'>): number {
  return Math.ceil(count / chunk);
}

/** The number of items in a chunk or batch. Only the last one may be shorter than the others. */
export function itemsInMember({ chunk = 1 }: MapStep, { count }: Pick<MapItems, 'count'>, member: number): number {
  return Math.max(0, Math.min(chunk, count - member * chunk));
}

/** Returns the texts of the items at these indexes. Throws `TextsLeft` if some must be fetched first. */
export function textsOfItems(items: MapItems, indexes: readonly number[]): readonly JsonText[] {
  const texts: JsonText[] = [];
  const unfetched = new Set<number>();
  let length = 0;
  for (const index of indexes) {
    const item = items.item(index);
    // Many items may be in the same text, which is fetched only once.
    const isNew = typeof item === 'string' || item.slots.some((slot) => !unfetched.has(slot));
    if (isNew) length += item.length + 2;
    if (typeof item === 'string') texts.push(item);
    else for (const slot of item.slots) unfetched.add(slot);
  }
  if (unfetched.size > 0) throw new TextsLeft({ slots: [...unfetched], length });
  return texts;
}

/** Returns the arguments that an item contains when the map has `unpack`. Throws `NotAList`. */
export function unpacked(path: string, item: JsonText, index: number): readonly JsonText[] {
  const found = elements(item);
  if (found !== undefined) return found;
  if (isInlineValue(item)) throw new NotAList(`${path}: item ${index} ${notSplit}`);
  throw new NotAList(`${path}: item ${index} is not a list, but with unpack each item must be a list of arguments`);
}
