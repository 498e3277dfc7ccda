import { decodeBytes } from '../../base/base64-bytes.ts';
import type { JsonText } from '../../base/json-text.ts';
import { limits } from '../../base/limits.ts';
import { binaryValueAsJson } from './tensor-items.ts';

/*
 * Arrays, tensors and frames that pass through Redis. In the JSON of a result, each is replaced by
 * `{"arpeggio.dev/inline": BASE64, "arpeggio.dev/value": "inline", "bytes": N}`, with an object of `binary-value.ts`.
 * The rest stays JSON, so conditions, `$result` and maps read it as usual. An inline value is marked like a reference
 * (`large-value.ts`), so that user data is never decoded, and a worker that cannot decode it fails.
 *
 * `python/arpeggio_launcher/large_values/inline.py` writes this format.
 */

/** Message header: if JSON refuses the result, its arrays, tensors and frames are encoded. Its value is an `Arrays`. */
export const arraysHeader = 'arpeggio_arrays';

export interface Arrays {
  /** As in `join-header.ts`. The items of an array are its rows. */
  readonly isList: boolean;
  /** The size limit of the result in Redis. */
  readonly most: number;
  /** Whether a larger result goes to the value store. */
  readonly mayStore: boolean;
}

export const inlineKey = 'arpeggio.dev/inline';
/** Stands in place of the address of a reference. */
export const inlineUrl = 'inline';

const storedStart = `{\t"${inlineKey}":`;
const stored = /\{\t"arpeggio\.dev\/inline": ?"([^"]*)"[^}]*\}/g;
const stub = /^\{"arpeggio\.dev\/value": ?"inline", ?"bytes": ?(\d+)\}$/;

/** For a result that its worker has flagged as a reference. */
export function markInlineValues(text: JsonText): JsonText {
  return text.replaceAll(`{"${inlineKey}":`, storedStart) as JsonText;
}

export function hasInlineValue(text: string): boolean {
  return text.includes(storedStart);
}

export function isInlineValue(text: string): boolean {
  return text.startsWith(storedStart);
}

/** The size of a result that a worker has left out, because it is too large for Redis. */
export function bytesLeftOut(text: JsonText): number | undefined {
  const [, bytes] = stub.exec(text) ?? [];
  return bytes === undefined ? undefined : Number(bytes);
}

export function replaceInlineValues(text: JsonText, replacement: JsonText): JsonText {
  return text.replaceAll(stored, () => replacement) as JsonText;
}

/**
 * For readers other than tasks: an array becomes lists, and a frame its bytes. Numbers take up to eight times the space
 * as JSON, so a longer text than `maxLength` stays as it is. So does an array of a type that JSON lacks.
 */
export function withArraysAsLists(text: JsonText, maxLength: number = limits.listBytes / 8): JsonText {
  if (text.length > maxLength) return text;
  return text.replaceAll(stored, (whole, base64: string) => {
    try {
      return binaryValueAsJson(decodeBytes(base64) ?? new Uint8Array());
    } catch {
      return whole;
    }
  }) as JsonText;
}
