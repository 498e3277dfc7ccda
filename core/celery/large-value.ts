import { stringifyJson, type JsonText } from '../base/json-text.ts';
import type { TaskMessageDraft } from './task-message.ts';

/*
 * A large result travels as a reference: its text is an object in the value store of the connection, and a small object
 * stands in its place. Text that only looks like a reference must stay text, so each place marks true ones apart from
 * the text itself:
 *
 * - a stored result by a field beside it (`ResultMeta.isReference`);
 * - the texts that a run keeps by a tab behind the brace. Outside of strings a tab is white space, and no writer of JSON
 *   puts one there;
 * - the arguments of a message by a mark that was made for this message, after all its texts were written.
 */

/** Header: a result longer than this many bytes goes to the value store. */
export const valuesAboveHeader = 'arpeggio_values_above';

/** Header: the folder of the value store for a large result. Default: the UID of the run. */
export const valuesInHeader = 'arpeggio_values_in';

/** Header of a message whose arguments have references: `[mark, task]`. The message itself names `givenValuesTask`. */
export const givenValuesHeader = 'arpeggio_given_values';

/** Workers that cannot read references do not know this task, so they fail it instead of passing a reference on. */
export const givenValuesTask = 'arpeggio.with_large_values';

/** The same for what workers of 0.3.0 would misread, such as `list-parts.ts`. The header then is `[mark, task, 2]`. */
export const givenListsTask = 'arpeggio.with_large_lists';

/** A large value, as text names it. */
export interface ValueReference {
  /** The URL of the store, the folder and the SHA-256 of the text, with `/` between. */
  readonly url: string;
  readonly bytes: number;
}

/** Some items of a stored list that has `of` items. */
export interface Slice {
  readonly from: number;
  readonly count: number;
  readonly of: number;
}

/** The value of a task with `cache` has a folder of its own, which may outlive its run, and which other runs may read. */
export const cacheFolderStart = 'cache-';

export function cacheFolderOf(uid: string, step: number, member: number): string {
  return `${cacheFolderStart}${uid}-${step}-${member}`;
}

export function isCacheFolder(folder: string): boolean {
  return folder.startsWith(cacheFolderStart);
}

/** The UID of the run whose tasks write to a folder. */
export function runOfFolder(folder: string): string {
  return isCacheFolder(folder) ? folder.slice(cacheFolderStart.length).replace(/-\d+-\d+$/, '') : folder;
}

/** The folder in the URL of a reference. */
export function folderOf(url: string): string {
  return url.split('/').at(-2) ?? '';
}

export const urlKey = 'arpeggio.dev/value';
export const markKey = 'arpeggio.dev/mark';
export const rangeKey = 'arpeggio.dev/kept';
const plainStart = '{"arpeggio.dev/';
const keptStart = '{\t"arpeggio.dev/';

/** What Celery clients find as the result of the task. `items`: the length of the list of a batch or chunk. */
export function referenceText({
  url,
  bytes,
  items,
}: ValueReference & { readonly items?: number | undefined }): JsonText {
  const length = items === undefined ? '' : `,"items":${items}`;
  return `{"${urlKey}":${stringifyJson(url)},"bytes":${bytes}${length}}` as JsonText;
}

/** A slice as a run keeps it. It stands for its items in the list around it. */
export function sliceText({ url, bytes }: ValueReference, { from, count, of }: Slice): JsonText {
  return `{\t"${urlKey}":${stringifyJson(url)},"bytes":${bytes},"from":${from},"count":${count},"of":${of}}` as JsonText;
}

/**
 * A reference to a field of the value that a kept reference stands for. Only a message has it, and its worker looks the
 * keys up. Undefined if the text is no reference.
 */
export function fieldReference(kept: JsonText, field: readonly string[]): JsonText | undefined {
  return kept.startsWith(keptStart)
    ? (`${kept.trimEnd().slice(0, -1)},"field":${stringifyJson(field)}}` as JsonText)
    : undefined;
}

const reference =
  /^\{\s*"arpeggio\.dev\/value":\s*"([^"\\\s]{1,1024})",\s*"bytes":\s*(\d{1,15})(?:,\s*"items":\s*(\d{1,9}))?\s*\}$/;

/** The text that a run keeps of a stored result. That of a batch or chunk is a list, also if it is in the value store. */
export function keptResult(text: JsonText, isReference: boolean): JsonText {
  const found = isReference ? reference.exec(text) : null;
  if (found === null) return describedReferences(text);
  const { 1: url = '', 2: bytes = '', 3: items } = found;
  if (items === undefined) return `{\t"${urlKey}":"${url}","bytes":${bytes}}` as JsonText;
  const of = Number(items);
  return `[${of === 0 ? '' : sliceText({ url, bytes: Number(bytes) }, { from: 0, count: of, of })}]` as JsonText;
}

/** The same text, in which references are only text: nobody puts values in their places. */
export function describedReferences(text: JsonText): JsonText {
  return hasReference(text) ? (text.replaceAll(keptStart, plainStart) as JsonText) : text;
}

/** Whether a text that a run keeps is or contains a reference. */
export function hasReference(text: string): boolean {
  return text.includes(keptStart);
}

/** Whether a text names results by their places in the run (`list-parts.ts`). Equal texts may then be other values. */
export function hasRange(text: string): boolean {
  return text.includes(`{\t"${rangeKey}":`);
}

const keptSlice = /\{\t"arpeggio\.dev\/value":"[^"]*","bytes":\d+,/;

/** Whether a text that a run keeps has references that stand for items of a list, or for a field. */
export function hasListParts(text: string): boolean {
  return hasReference(text) && (hasRange(text) || keptSlice.test(text));
}

/**
 * The draft of a message whose arguments have kept references: they get a mark that no text could know, and the worker
 * learns it from a header. `isNew`: workers of 0.3.0 must refuse the message, whatever its arguments are.
 */
export function withMarkedValues(
  draft: TaskMessageDraft,
  { isNew = false }: { isNew?: boolean } = {},
): TaskMessageDraft {
  const { argsText, kwargsText, deliveryTag: mark, headers = [], task } = draft;
  if (!isNew && !hasReference(argsText) && !hasReference(kwargsText)) return draft;
  const given = isNew || hasListParts(argsText) || hasListParts(kwargsText) ? [mark, task, 2] : [mark, task];
  return {
    ...draft,
    argsText: markReferences(argsText, mark),
    kwargsText: markReferences(kwargsText, mark),
    headers: new Map([...headers, [givenValuesHeader, stringifyJson(given)]]),
  };
}

/** A text that a run keeps, with its references marked as in a message. */
export function markReferences(text: JsonText, mark: string): JsonText {
  const start = `{"${markKey}":${stringifyJson(mark)},"arpeggio.dev/`;
  return text.replaceAll(keptStart, () => start) as JsonText;
}

/** The task that a message with this `givenValuesHeader` names. */
export function taskOnWire(given: JsonText): string {
  return /,\s*2\s*\]$/.test(given) ? givenListsTask : givenValuesTask;
}

/** The task that the headers of a message name. */
export function taskIn({ task, [givenValuesHeader]: given }: Readonly<Record<string, unknown>>): unknown {
  return (task === givenValuesTask || task === givenListsTask) && Array.isArray(given) ? given[1] : task;
}

/** A reference within a longer text, from `start` to before `end`. */
export interface FoundReference extends ValueReference {
  readonly start: number;
  readonly end: number;
  /** Absent: it stands for the whole value. */
  readonly slice?: Slice;
  /** The keys that lead from the value, or from the one item of the slice, to what is meant. */
  readonly field?: readonly string[];
}

const slicePattern = '(?:, ?"from": ?(\\d+), ?"count": ?(\\d+), ?"of": ?(\\d+))?';
const fieldPattern = '(?:, ?"field": ?(\\[(?:"(?:[^"\\\\]|\\\\.)*",? ?)+\\]))?';

/** The references in a text that a run keeps. */
export function keptReferences(text: JsonText): readonly FoundReference[] {
  if (!hasReference(text)) return [];
  const value = `"arpeggio\\.dev/value": ?"([^"\\\\]*)", ?"bytes": ?(\\d+)`;
  const all = text.matchAll(new RegExp(`\\{\t${value}${slicePattern}${fieldPattern}\\}`, 'g'));
  return [...all].map(({ 0: whole, 1: url = '', 2: bytes, 3: from, 4: count, 5: of, 6: field, index: start }) => ({
    ...{ url, bytes: Number(bytes) },
    ...{ start, end: start + whole.length },
    ...(from === undefined ? {} : { slice: { from: Number(from), count: Number(count), of: Number(of) } }),
    ...(field === undefined ? {} : { field: JSON.parse(field) as string[] }),
  }));
}

/** The text with values in the places of these references. */
export function replaceReferences(
  text: JsonText,
  references: readonly FoundReference[],
  valueOf: (url: string, reference: FoundReference) => JsonText,
): JsonText {
  const parts: string[] = [];
  let at = 0;
  for (const reference of references) {
    parts.push(text.slice(at, reference.start), valueOf(reference.url, reference));
    at = reference.end;
  }
  return [...parts, text.slice(at)].join('') as JsonText;
}
