// Normalizes the JSON text of an argument or a header for a cache key: whitespace, escapes and key order are ignored.
import { arrayOf, elements, entries, objectOf } from '#core/base/json-span.ts';
import { canonicalJson, rawNumber } from '#core/base/json-text.ts';
import { parsePythonJson, type SourceReviver } from '#core/base/python-json.ts';

/** A longer argument is compared verbatim, because parsing it would take too much memory. */
const maxParsedLength = 1024 * 1024;
/** Each level of splitting reads the text again. */
const maxSplitDepth = 4;
const otherThanNumbers = /[^-+.\deE,[\]\s]/;
const longNumberList = /\[[-+.\deE,[\]\s]{200}/;

/** Numbers keep their text, since `1` and `1.0` are different values for a task in Python. */
const asWritten: SourceReviver = (_key, value, { source }) =>
  typeof value === 'number' && source !== undefined ? rawNumber(source) : value;

/** Lists of numbers, such as vectors, are not parsed: with `asWritten`, that takes fifty times as long as hashing them. */
export function canonicalText(text: string, depth: number = 0): string {
  if (text.length > maxParsedLength) return text;
  if (!otherThanNumbers.test(text)) return text.replaceAll(/\s/g, '');
  return (depth < maxSplitDepth && longNumberList.test(text) ? byParts(text, depth + 1) : undefined) ?? parsed(text);
}

function byParts(text: string, depth: number): string | undefined {
  const items = elements(text)?.map((item) => canonicalText(item, depth));
  if (items !== undefined) return arrayOf(items);
  const fields = entries(text);
  if (fields === undefined) return undefined;
  // An object puts integer keys first, as in `canonicalJson`.
  const sorted = Object.entries(Object.fromEntries([...fields].sort(([one], [other]) => (one < other ? -1 : 1))));
  return objectOf(new Map(sorted.map(([key, value]) => [key, canonicalText(value, depth)])));
}

function parsed(text: string): string {
  try {
    return canonicalJson(parsePythonJson(text, asWritten));
  } catch {
    // The value is nested deeper than the stack allows.
    return text;
  }
}
