import { elements, elementSpans, topLevelSpan } from '../../base/json-span.ts';
import type { JsonText } from '../../base/json-text.ts';
import {
  hasListParts,
  storedReferences,
  rangeKey,
  sliceText,
  type FoundReference,
  type Slice,
  type ValueReference,
} from './large-value.ts';

/*
 * Passes long lists by reference. Such a list is an ordinary JSON list in which two further kinds of reference replace
 * some items. They are marked like other references (`large-value.ts`). Messages and cache entries use this format, so
 * it must never change.
 *
 * - A slice, `{"arpeggio.dev/value": URL, "bytes": B, "from": F, "count": C, "of": N}`: C items of a list of N in the
 *   value store. A slice of one item is allowed wherever a value is. Like a reference to an entire value, it may then
 *   end in `"field": [KEY, …]`.
 * - A range, `{"arpeggio.dev/kept": [STEP, MEMBER, COUNT, STEP_STRIDE, MEMBER_STRIDE], "flat": BOOLEAN}`: results that
 *   the run stores in its Redis. These may contain references and slices, but no ranges. With `flat`, each result is a
 *   list whose items are spliced in. If `"from": F, "count": C` follow, only those items are selected.
 */

/** A run of consecutive items. */
export interface ItemSpan {
  readonly from: number;
  readonly count: number;
}

export interface ResultRange {
  readonly fields: readonly [step: number, member: number, count: number, stepStride: number, memberStride: number];
  readonly isFlat: boolean;
  readonly only?: ItemSpan | undefined;
}

/** Encodes a range in the form that the engine uses in stored values. */
export function rangeText({ fields, isFlat, only }: ResultRange): JsonText {
  const selection = only === undefined ? '' : `,"from":${only.from},"count":${only.count}`;
  return `{\t"${rangeKey}":[${fields.join()}],"flat":${isFlat}${selection}}` as JsonText;
}

/** The fields that a range covers in the Redis hash of a run's stored results. */
export function rangeHashFieldsOf({
  fields: [step, member, count, stepStride, memberStride],
}: ResultRange): readonly string[] {
  return Array.from({ length: count }, (_, at) => `${step + at * stepStride}:${member + at * memberStride}`);
}

export interface FoundRange extends ResultRange {
  readonly start: number;
  readonly end: number;
}

const numbers = '\\[(\\d+), ?(\\d+), ?(\\d{1,4}), ?(-?\\d+), ?(-?\\d+)\\]';
const rangePattern = `"arpeggio\\.dev/kept": ?${numbers}, ?"flat": ?(true|false)(?:, ?"from": ?(\\d+), ?"count": ?(\\d+))?`;

/** The ranges in a text of the engine. */
export function rangesIn(text: JsonText): readonly FoundRange[] {
  return [...text.matchAll(new RegExp(`\\{\t${rangePattern}\\}`, 'g'))].map((found) => ({
    fields: [Number(found[1]), Number(found[2]), Number(found[3]), Number(found[4]), Number(found[5])],
    isFlat: found[6] === 'true',
    only: found[7] === undefined ? undefined : { from: Number(found[7]), count: Number(found[8]) },
    start: found.index,
    end: found.index + found[0].length,
  }));
}

/** The items of a range, in the form of `listItems`, given the values of its hash fields. */
export function itemsOfRange({ isFlat, only }: ResultRange, texts: readonly JsonText[]): readonly JsonText[] {
  const items = texts.flatMap((text) => listItems(isFlat ? text : `[${text}]`) ?? []);
  return only === undefined ? items : items.slice(only.from, only.from + only.count);
}

type FoundSlice = FoundReference & { readonly slice: Slice };

function sliceAt(item: JsonText): FoundSlice | undefined {
  const [found] = item.startsWith('{\t') ? storedReferences(item) : [];
  return found?.start === 0 && found.slice !== undefined ? { ...found, slice: found.slice } : undefined;
}

/** The length of a list that a run stores. Undefined if the text is not a list. */
export function itemCount(list: string): number | undefined {
  if (hasListParts(list)) return elements(list)?.reduce((sum, item) => sum + (sliceAt(item)?.slice.count ?? 1), 0);
  const spans = elementSpans(list);
  return spans === undefined ? undefined : spans.length / 2;
}

/** One text for each item of a list that a run stores. An item that is in the value store becomes a slice of one. */
export function listItems(list: string): readonly JsonText[] | undefined {
  if (!hasListParts(list)) return elements(list);
  return elements(list)?.flatMap((item) => {
    const found = sliceAt(item);
    if (found === undefined) return [item];
    const { from, count, of } = found.slice;
    return Array.from({ length: count }, (_, at) => sliceText(found, { from: from + at, count: 1, of }));
  });
}

/** Builds the list of these items, merging adjacent slices of the same stored list. */
export function joinListItems(items: readonly JsonText[]): JsonText {
  const parts: JsonText[] = [];
  let last: FoundSlice | undefined;
  for (const item of items) {
    const next = sliceAt(item);
    if (next !== undefined && last?.url === next.url && last.slice.from + last.slice.count === next.slice.from) {
      last = { ...last, slice: { ...last.slice, count: last.slice.count + next.slice.count } };
      parts[parts.length - 1] = sliceText(last, last.slice);
      continue;
    }
    last = next;
    parts.push(item);
  }
  return `[${parts.join(', ')}]` as JsonText;
}

/**
 * Reads the values behind references, from the run's Redis or from the value store. Both methods throw if a value is
 * missing.
 */
export interface ListSources {
  kept(fields: readonly string[]): Promise<readonly JsonText[]>;
  stored(reference: ValueReference): Promise<JsonText>;
}

/** Replaces every reference in a value of the engine with its value. The entire result is held in memory. */
export async function resolveReferences(text: JsonText, sources: ListSources): Promise<JsonText> {
  const withoutRanges = await replaceSpans(text, rangesIn(text), async (range) =>
    joinListItems(itemsOfRange(range, await sources.kept(rangeHashFieldsOf(range)))).slice(1, -1),
  );
  const fetched = new Map<string, { readonly text: JsonText; items?: readonly JsonText[] }>();
  return replaceSpans(withoutRanges, storedReferences(withoutRanges), async ({ slice, field = [], ...reference }) => {
    const value = fetched.get(reference.url) ?? { text: await sources.stored(reference) };
    fetched.set(reference.url, value);
    if (slice === undefined) return fieldOf(value.text, field);
    value.items ??= elements(value.text) ?? [];
    return fieldOf(value.items.slice(slice.from, slice.from + slice.count).join(', '), field);
  });
}

function fieldOf(text: string, keys: readonly string[]): string {
  return keys.reduce((within, key) => {
    const span = topLevelSpan(within, key);
    if (span === undefined) throw new RangeError(`the stored result has no field ${key}`);
    return within.slice(...span);
  }, text);
}

async function replaceSpans<Found extends { readonly start: number; readonly end: number }>(
  text: JsonText,
  spans: readonly Found[],
  valueOf: (span: Found) => Promise<string>,
): Promise<JsonText> {
  const parts: string[] = [];
  let at = 0;
  for (const span of spans) {
    parts.push(text.slice(at, span.start), await valueOf(span));
    at = span.end;
  }
  return [...parts, text.slice(at)].join('') as JsonText;
}
