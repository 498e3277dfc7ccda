// Parses and writes Python's dialect of JSON, which also allows the literals `NaN`, `Infinity` and `-Infinity`. Python
// workers can put them in arguments and results, and `JSON.parse` rejects them.
import { countJsonValues } from './count-json-values.ts';
import { rawNumber, stringifyJson, type JsonText } from './json-text.ts';

/**
 * Matches a quote that opens or closes a string (escaped characters are matched first, and so skipped), or one of
 * Python's non-finite literals.
 */
const literalOrQuote = /\\.|"|-?Infinity|NaN/gs;

/**
 * Valid JSON numbers that replace the literals during parsing. Their exponents are out of range, so no real encoder
 * writes them.
 */
const placeholders: Readonly<Record<string, string>> = { Infinity: '1e999', '-Infinity': '-1e999', NaN: '-0e999' };

/** A reviver for JSON.parse: its return value replaces the value, and `source` is the text of a number. */
export type SourceReviver = (key: string, value: unknown, context: { readonly source?: string }) => unknown;

const parse = JSON.parse as (text: string, reviver?: SourceReviver) => unknown;

/**
 * Parses JSON as JavaScript does, and also accepts the numbers `NaN`, `Infinity` and `-Infinity`. Throws SyntaxError
 * for any other text.
 */
export function parsePythonJson(text: string, reviver?: SourceReviver): unknown {
  try {
    return parse(text, reviver);
  } catch (error) {
    if (!mayContainNonFinite(text)) throw error;
    const plain = replaceOutsideStrings(text, literalOrQuote, (found) => placeholders[found] ?? found);
    return parse(plain, (key, value, context) => {
      const word = context.source === placeholders['NaN'] ? Number.NaN : value;
      return reviver === undefined ? word : reviver(key, word, context);
    });
  }
}

/**
 * Prepares a number for `stringifyPythonJson`, so that non-finite numbers and big integers are written as Python writes
 * them.
 */
export function pythonNumber(value: number | bigint): unknown {
  if (typeof value === 'bigint') return rawNumber(String(value));
  return Number.isFinite(value) ? value : rawNumber(placeholders[String(value)] ?? 'null');
}

/** A replacer for JSON.stringify, which passes the holder of the value as `this`. */
export type Replacer = (this: unknown, key: string, value: unknown) => unknown;

const stringify = JSON.stringify as (value: unknown, replacer: Replacer) => string | undefined;
const placeholderOrQuote = /\\.|"|-?[01]e999/gs;
const literalByPlaceholder = new Map(Object.entries(placeholders).map(([word, text]) => [text, word]));

/**
 * Writes a value as Python does. `replacer` must convert its numbers with `pythonNumber`. Non-finite numbers become
 * Python's literals.
 */
export function stringifyPythonJson(value: unknown, replacer: Replacer): JsonText {
  const text = stringify(value, replacer) ?? 'null';
  return (
    text.includes('e999')
      ? replaceOutsideStrings(text, placeholderOrQuote, (found) => literalByPlaceholder.get(found) ?? found)
      : text
  ) as JsonText;
}

/** Longer text is validated without being parsed, to save memory. */
const maxParsedLength = 1024 * 1024;

/** Whether the text is one JSON value, which may contain Python's non-finite literals. */
export function isPythonJson(text: string): boolean {
  if (text.length > maxParsedLength) return countJsonValues(text) !== undefined;
  try {
    parsePythonJson(text);
    return true;
  } catch {
    return false;
  }
}

/** Converts to standard JSON: Python's literals become strings (`NaN` → `"NaN"`). Numbers keep their text. */
export function strictJson(text: JsonText): JsonText {
  if (!mayContainNonFinite(text)) return text;
  return replaceOutsideStrings(text, literalOrQuote, (found) =>
    found in placeholders ? stringifyJson(found) : found,
  ) as JsonText;
}

/**
 * Replaces tokens outside strings. It tracks quotes instead of matching whole strings, because a regular expression
 * fails on strings of some million characters.
 */
function replaceOutsideStrings(text: string, tokens: RegExp, replace: (found: string) => string): string {
  let isInString = false;
  return text.replace(tokens, (found) => {
    if (found === '"') isInString = !isInString;
    return isInString ? found : replace(found);
  });
}

function mayContainNonFinite(text: string): boolean {
  return text.includes('NaN') || text.includes('Infinity');
}
