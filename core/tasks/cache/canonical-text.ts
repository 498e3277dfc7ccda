// Normalizes the JSON text of an argument or a header for a cache key. Numbers keep their text, since `1` and `1.0` are
// different values for a task in Python.
import { endOfString, quote, skipSpace, unquote, type Span } from '#core/base/json-span.ts';
import { canonicalJson, rawNumber } from '#core/base/json-text.ts';
import { parsePythonJson, type SourceReviver } from '#core/base/python-json.ts';

/** A longer text is compared verbatim, because normalizing it would block the operator. */
export const maxNormalizedLength = 1024 * 1024;

/** Removes whitespace, and writes each string with the same escapes. Keys keep their order. */
export function compactText(text: string): string {
  let compact = '';
  let at = 0;
  for (const [start, end] of stringsIn(text)) {
    const written = text.slice(start, end);
    compact += text.slice(at, start).replaceAll(/\s/g, '') + quote(unquote(written) ?? written);
    at = end;
  }
  return compact + text.slice(at).replaceAll(/\s/g, '');
}

/** Whether any object in the text has more than one key. */
export function hasKeyOrder(text: string): boolean {
  let at = 0;
  for (const [start, end] of stringsIn(text)) {
    if (text[skipSpace(text, end)] === ':' && text.slice(at, start).trimEnd().endsWith(',')) return true;
    at = end;
  }
  return false;
}

function* stringsIn(text: string): Generator<Span> {
  for (let start = text.indexOf('"'); start !== -1;) {
    const end = endOfString(text, start);
    if (end === -1) return;
    yield [start, end];
    start = text.indexOf('"', end);
  }
}

const asWritten: SourceReviver = (_key, value, { source }) =>
  typeof value === 'number' && source !== undefined ? rawNumber(source) : value;

/** Like `compactText`, with the keys of every object sorted. */
export function sortedText(text: string): string {
  if (text.length > maxNormalizedLength) return text;
  try {
    return canonicalJson(parsePythonJson(text, asWritten));
  } catch {
    // The value is nested deeper than the stack allows.
    return text;
  }
}
