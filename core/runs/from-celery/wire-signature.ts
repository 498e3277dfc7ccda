// Reads one level of a serialized Celery signature, leaving its arguments and options as unparsed JSON. The translation
// of sent canvases builds on these helpers.
import { truncateText } from '#core/base/truncate.ts';
import type { JsonPart } from '#core/base/json-part.ts';
import { isRawNumber } from '#core/base/json-text.ts';
import { Untranslatable } from './untranslatable.ts';

export type Fields = Readonly<Record<string, unknown>>;

/** The fields of a JSON object, each unparsed. */
export type RawFields = ReadonlyMap<string, JsonPart>;

/** A serialised signature of any kind. */
export interface WireSignature {
  readonly task: string;
  readonly args: readonly JsonPart[];
  readonly kwargs: RawFields;
  /** The arguments of `apply_async`, and what `set()`, `link()` and `stamp()` add to them. */
  readonly options: RawFields;
  readonly immutable: boolean;
}

export const noRawFields: RawFields = new Map();

/** Reads one signature. `path` locates it in error messages: `canvas.tasks[1]`. Throws `Untranslatable`. */
export function readSignature(value: JsonPart | undefined, path: string): WireSignature {
  const fields = value?.fields() ?? noRawFields;
  const task = fields.get('task')?.string;
  if (task === undefined)
    throw new Untranslatable(path, 'is not a signature; send what task.s(…), chain(…), group(…) or chord(…) returns');
  return {
    task,
    args: listOf(fields.get('args'), `${path}.args`),
    kwargs: readRawFields(fields.get('kwargs'), `${path}.kwargs`),
    options: readRawFields(fields.get('options'), `${path}.options`),
    immutable: fields.get('immutable')?.text === 'true',
  };
}

/** The signatures in an option or an argument: a list, a single one, a group of them, or none. */
export function signaturesIn(value: JsonPart | undefined): readonly JsonPart[] {
  return isNonNull(value) ? (value.items() ?? [value]) : [];
}

/** An option that is null counts as absent, as in Celery. */
export function isNonNull(value: JsonPart | undefined): value is JsonPart {
  return value !== undefined && !value.isNull;
}

export function isFields(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value) && !isRawNumber(value);
}

/** Truncates user-provided text for use in a message. */
export function excerpt(text: string): string {
  return truncateText(text, 100);
}

function listOf(value: JsonPart | undefined, path: string): readonly JsonPart[] {
  const items = isNonNull(value) ? value.items() : [];
  if (items !== undefined) return items;
  throw new Untranslatable(path, 'is not a list');
}

/** Throws `Untranslatable`. */
export function readRawFields(value: JsonPart | undefined, path: string): RawFields {
  const fields = isNonNull(value) ? value.fields() : noRawFields;
  if (fields !== undefined) return fields;
  throw new Untranslatable(path, 'is not an object');
}
