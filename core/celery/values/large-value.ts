import { stringifyJson, type JsonText } from '../../base/json-text.ts';
import type { TaskMessageDraft } from '../task-message.ts';
import { hasInlineValue, isInlineValue, markInlineValues, withArraysAsLists } from './inline-value.ts';

/*
 * References to large values. A large result is written to the connection's value store, and a small JSON object is
 * passed instead. User data that merely looks like a reference must not be resolved, so real references are marked out
 * of band:
 *
 * - in a stored result, by a separate field (`ResultMeta.isReference`);
 * - in the values that a run stores, by a tab after the opening brace. Outside of strings a tab is whitespace, and no
 *   JSON encoder writes one there;
 * - in the arguments of a message, by a mark that is generated for that message after all its arguments were written.
 */

/** Header: a result longer than this many bytes goes to the value store. */
export const valuesAboveHeader = 'arpeggio_values_above';

/** Header: the folder of the value store for a large result. Default: the UID of the run. */
export const valuesInHeader = 'arpeggio_values_in';

/**
 * Header of a message whose arguments contain references: `[mark, task]`. The message's own task name is then
 * `largeValuesTask`.
 */
export const referenceArgumentsHeader = 'arpeggio_given_values';

/**
 * Workers that cannot resolve references do not know this task, so they fail the message instead of passing a reference
 * to user code.
 */
export const largeValuesTask = 'arpeggio.with_large_values';

/**
 * The same for the references of `list-parts.ts`, for inline values, and for steps with `stream` or `binary`. The header is then
 * `[mark, task, 2]`.
 */
export const largeListsTask = 'arpeggio.with_large_lists';

/** A reference to a large value. */
export interface ValueReference {
  /** The URL of the store, the folder and the SHA-256 of the value's text, joined by `/`. */
  readonly url: string;
  readonly bytes: number;
}

/** Some items of a stored list that has `of` items. */
export interface Slice {
  readonly from: number;
  readonly count: number;
  readonly of: number;
}

/** The value of a task with `cache` has its own folder, which may outlive its run and be read by other runs. */
export const cacheFolderPrefix = 'cache-';

export function cacheFolderOf(uid: string, step: number, member: number): string {
  return `${cacheFolderPrefix}${uid}-${step}-${member}`;
}

export function isCacheFolder(folder: string): boolean {
  return folder.startsWith(cacheFolderPrefix);
}

/** The UID of the run whose tasks write to a folder. */
export function runOfFolder(folder: string): string {
  return isCacheFolder(folder) ? folder.slice(cacheFolderPrefix.length).replace(/-\d+-\d+$/, '') : folder;
}

/** The folder in the URL of a reference. */
export function folderOf(url: string): string {
  return url.split('/').at(-2) ?? '';
}

export const urlKey = 'arpeggio.dev/value';
export const markKey = 'arpeggio.dev/mark';
export const rangeKey = 'arpeggio.dev/kept';
const plainPrefix = '{"arpeggio.dev/';
const storedPrefix = '{\t"arpeggio.dev/';

interface ResultReference extends ValueReference {
  /** The length of the list of a batch or chunk. */
  readonly items?: number | undefined;
  /** The small fields of a binary result (`preview.ts`). A list of a batch or chunk has none. */
  readonly preview?: JsonText | undefined;
}

/** The reference that stands for a task's result. */
export function referenceText({ url, bytes, items, preview }: ResultReference): JsonText {
  const length = items === undefined ? '' : `,"items":${items}`;
  return withPreview(`{"${urlKey}":${stringifyJson(url)},"bytes":${bytes}${length}}` as JsonText, preview);
}

const previewStart = ',"preview":';
const referenceStart = /^\{\s*"arpeggio\.dev\/value"/;

/** Adds a preview to the reference of a task's result. */
export function withPreview(text: JsonText, preview: JsonText | undefined): JsonText {
  if (preview === undefined || !text.endsWith('}')) return text;
  return `${text.slice(0, -1)}${previewStart}${preview}}` as JsonText;
}

/** The inverse of `withPreview`. */
export function splitPreview(text: JsonText): { readonly bare: JsonText; readonly preview?: JsonText } {
  const at = referenceStart.test(text) ? text.indexOf(previewStart) : -1;
  if (at === -1) return { bare: text };
  return { bare: `${text.slice(0, at)}}` as JsonText, preview: text.slice(at + previewStart.length, -1) as JsonText };
}

/** A reference to a slice, as a run stores it. It is spliced into the enclosing list as its items. */
export function sliceText({ url, bytes }: ValueReference, { from, count, of }: Slice): JsonText {
  return `{\t"${urlKey}":${stringifyJson(url)},"bytes":${bytes},"from":${from},"count":${count},"of":${of}}` as JsonText;
}

/**
 * Narrows a stored reference to one field of its value. Only messages contain such a reference, and the worker looks up
 * the keys. Undefined if the text is not a reference.
 */
export function fieldReference(stored: JsonText, field: readonly string[]): JsonText | undefined {
  return stored.startsWith(storedPrefix) && !isInlineValue(stored)
    ? (`${stored.trimEnd().slice(0, -1)},"field":${stringifyJson(field)}}` as JsonText)
    : undefined;
}

const reference =
  /^\{\s*"arpeggio\.dev\/value":\s*"([^"\\\s]{1,1024})",\s*"bytes":\s*(\d{1,15})(?:,\s*"items":\s*(\d{1,9}))?\s*\}$/;

/**
 * Converts a task's result to the text that a run stores. The result of a batch or chunk stays a list, even if it is in
 * the value store.
 */
export function toRunStateText(text: JsonText, isReference: boolean): JsonText {
  if (!isReference) return withoutMarks(text);
  const { bare, preview } = splitPreview(text);
  const found = reference.exec(bare);
  if (found === null) return markInlineValues(withoutMarks(text));
  const { 1: url = '', 2: bytes = '', 3: items } = found;
  // A run stores the preview as a string, so that a regular expression finds the end of the reference.
  if (items === undefined)
    return withPreview(`{\t"${urlKey}":"${url}","bytes":${bytes}}` as JsonText, preview && stringifyJson(preview));
  const of = Number(items);
  return `[${of === 0 ? '' : sliceText({ url, bytes: Number(bytes) }, { from: 0, count: of, of })}]` as JsonText;
}

/** Turns a value stored by a run into plain data, for a reader that resolves no references. */
export function neutralizeReferences(text: JsonText): JsonText {
  return hasReference(text) ? withoutMarks(withArraysAsLists(text)) : text;
}

/** Removes the marks from the references in a text, so that they are never resolved. */
export function withoutMarks(text: JsonText): JsonText {
  if (!hasReference(text)) return text;
  const withPreviews = storedReferences(text).filter(({ preview, field }) => preview !== undefined && !field);
  const plain = replaceReferences(text, withPreviews, (_, found) => referenceText(found));
  return plain.replaceAll(storedPrefix, plainPrefix) as JsonText;
}

/** Whether a value stored by a run is or contains a reference. */
export function hasReference(text: string): boolean {
  return text.includes(storedPrefix);
}

/**
 * Whether a text refers to results by their position in the run (`list-parts.ts`). Equal texts may then mean different
 * values.
 */
export function hasRange(text: string): boolean {
  return text.includes(`{\t"${rangeKey}":`);
}

const storedSlice = /\{\t"arpeggio\.dev\/value":"[^"]*","bytes":\d+,(?!"preview":"(?:[^"\\]|\\.)*"\})/;

/** Whether a value stored by a run has references to items of a list, or to a field. */
export function hasListParts(text: string): boolean {
  return hasReference(text) && (hasRange(text) || storedSlice.test(text));
}

/**
 * Prepares a message whose arguments contain stored references. They get a mark that user data cannot predict, and a
 * header passes that mark to the worker. `isNew`: the message is a `largeListsTask`, whatever its arguments are.
 */
export function withMarkedValues(
  draft: TaskMessageDraft,
  { isNew = false }: { isNew?: boolean } = {},
): TaskMessageDraft {
  const { argsText, kwargsText, deliveryTag: mark, headers = [], task } = draft;
  if (!isNew && !hasReference(argsText) && !hasReference(kwargsText)) return draft;
  const hasParts = [argsText, kwargsText].some((text) => hasListParts(text) || hasInlineValue(text));
  const header = isNew || hasParts ? [mark, task, 2] : [mark, task];
  return {
    ...draft,
    argsText: markReferences(argsText, mark),
    kwargsText: markReferences(kwargsText, mark),
    headers: new Map([...headers, [referenceArgumentsHeader, stringifyJson(header)]]),
  };
}

/** Converts the references in a value stored by a run to their marked form for a message. */
export function markReferences(text: JsonText, mark: string): JsonText {
  const start = `{"${markKey}":${stringifyJson(mark)},"arpeggio.dev/`;
  return text.replaceAll(storedPrefix, () => start) as JsonText;
}

/** The placeholder task name for a message with this `referenceArgumentsHeader`. */
export function taskOnWire(header: JsonText): string {
  return /,\s*2\s*\]$/.test(header) ? largeListsTask : largeValuesTask;
}

/** The real task name of a message, which is in `referenceArgumentsHeader` if `task` is a placeholder. */
export function realTaskNameOf({
  task,
  [referenceArgumentsHeader]: header,
}: Readonly<Record<string, unknown>>): unknown {
  return (task === largeValuesTask || task === largeListsTask) && Array.isArray(header) ? header[1] : task;
}

/** A reference within a longer text, from `start` up to but excluding `end`. */
export interface FoundReference extends ValueReference {
  readonly start: number;
  readonly end: number;
  /** Absent: the reference is to the entire value. */
  readonly slice?: Slice;
  /** The path of keys to select from the value, or from the single item of the slice. */
  readonly field?: readonly string[];
  readonly preview?: JsonText;
}

const slicePattern = '(?:, ?"from": ?(\\d+), ?"count": ?(\\d+), ?"of": ?(\\d+))?';
const previewPattern = '(?:, ?"preview": ?("(?:[^"\\\\]|\\\\.)*"))?';
const fieldPattern = '(?:, ?"field": ?(\\[(?:"(?:[^"\\\\]|\\\\.)*",? ?)+\\]))?';

/** The references in a value stored by a run. */
export function storedReferences(text: JsonText): readonly FoundReference[] {
  if (!hasReference(text)) return [];
  const value = `"arpeggio\\.dev/value": ?"([^"\\\\]*)", ?"bytes": ?(\\d+)`;
  const all = text.matchAll(new RegExp(`\\{\t${value}${slicePattern}${previewPattern}${fieldPattern}\\}`, 'g'));
  return [...all].map(
    ({ 0: matched, 1: url = '', 2: bytes, 3: from, 4: count, 5: of, 6: preview, 7: field, index: start }) => ({
      url,
      bytes: Number(bytes),
      start,
      end: start + matched.length,
      ...(from === undefined ? {} : { slice: { from: Number(from), count: Number(count), of: Number(of) } }),
      ...(preview === undefined ? {} : { preview: JSON.parse(preview) as JsonText }),
      ...(field === undefined ? {} : { field: JSON.parse(field) as string[] }),
    }),
  );
}

/** Replaces each reference in the text with the value that `valueOf` returns. */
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
