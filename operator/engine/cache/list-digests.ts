// A long list argument is passed as references to ranges of the run's stored results. In another run the same
// references would mean other values, so they cannot be part of a cache key. This file replaces each range with a
// SHA-256 digest of its items.
import { createHash, type Hash } from 'node:crypto';
import type { JsonText } from '#core/base/json-text.ts';
import { limits } from '#core/base/limits.ts';
import {
  hasRange,
  storedReferences,
  toRunStateText,
  rangeKey,
  referenceText,
} from '#core/celery/values/large-value.ts';
import { rangeHashFieldsOf, itemsOfRange, rangesIn, type FoundRange } from '#core/celery/values/list-parts.ts';
import type { Call } from '#core/runs/workflow/publish/call.ts';
import { slotOfField } from '#core/runs/workflow/state/retained-field.ts';
import { TextsLeft } from '#core/runs/workflow/state/unfetched-texts.ts';
import type { RunState } from '#core/runs/workflow/state/run-state.ts';

/**
 * Returns the call with its ranges replaced by digests. Throws `TextsLeft` until all stored results have been hashed,
 * one batch at a time.
 */
export function withContentDigests(state: RunState, call: Call): Call {
  const named = (text: JsonText): JsonText => (hasRange(text) ? withDigests(state, text) : text);
  return { ...call, args: call.args.map(named), kwargs: named(call.kwargs) };
}

/** Adjacent ranges count as one, because where a range ends depends on the sizes of the results. */
function withDigests(state: RunState, text: JsonText): JsonText {
  const parts: string[] = [];
  let at: number = 0;
  let neighbours: FoundRange[] = [];
  for (const range of rangesIn(text)) {
    const { start } = neighbours[0] ?? range;
    neighbours.push(range);
    if (text.startsWith(`, {\t"${rangeKey}"`, range.end)) continue;
    const url = digestOf(state, text.slice(start, range.end), neighbours);
    parts.push(text.slice(at, start), toRunStateText(referenceText({ url, bytes: 0 }), true));
    at = range.end;
    neighbours = [];
  }
  return [...parts, text.slice(at)].join('') as JsonText;
}

/** A finished digest, or the running hash of the first `done` ranges. */
type Progress = string | { readonly hash: Hash; done: number };

/** Progress by the text of the ranges. Like the positions of items, it is valid until the run is reloaded. */
const progressByRun = new WeakMap<RunState['items'], Map<string, Progress>>();

function digestOf(state: RunState, name: string, ranges: readonly FoundRange[]): string {
  const ofRun = progressByRun.get(state.items) ?? new Map<string, Progress>();
  const progress = ofRun.get(name) ?? { hash: createHash('sha256').update('items\n'), done: 0 };
  if (typeof progress === 'string') return progress;
  progressByRun.set(state.items, ofRun.set(name, progress));
  for (const range of ranges.slice(progress.done)) {
    const texts = slotsOf(state, range).map((slot) => state.kept.get(slot));
    if (!texts.every((text) => typeof text === 'string')) throw nextFetchOf(state, ranges.slice(progress.done));
    for (const item of itemsOfRange(range, texts)) progress.hash.update(`${contentOf(item)}\n`);
    progress.done += 1;
  }
  const digest = progress.hash.digest('hex');
  ofRun.set(name, digest);
  return digest;
}

function slotsOf({ maps }: RunState, range: FoundRange): readonly number[] {
  return rangeHashFieldsOf(range).map((field) => slotOfField(maps, field));
}

/** The next batch of stored results to fetch. */
function nextFetchOf(state: RunState, ranges: readonly FoundRange[]): TextsLeft {
  const slots = new Set<number>();
  let length = 0;
  for (const range of ranges) {
    for (const slot of slotsOf(state, range)) {
      const kept = state.kept.get(slot);
      if (typeof kept === 'number' && slots.size < slots.add(slot).size) length += kept;
    }
    if (length >= limits.fetchedBytes / 2) break;
  }
  return new TextsLeft({ slots: [...slots], length });
}

/**
 * Identifies an item by its content, whether it is inline or in the value store. Which results go to the value store
 * depends on timing, so both forms must give the same name.
 */
function contentOf(item: JsonText): string {
  const [found] = storedReferences(item);
  if (found?.start !== 0) return createHash('sha256').update(item).digest('hex');
  return `${found.url.slice(-64)}${found.slice === undefined ? '' : ` ${found.slice.from}`}`;
}
