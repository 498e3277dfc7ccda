// Parses and writes Python's dialect of JSON, which also allows the literals `NaN`, `Infinity` and `-Infinity`. Python
// workers can put them in arguments and results, and `JSON.parse` rejects them.
import { countJsonValues } from './count-json-values.ts';
import { parseJson, rawNumber, stringifyJson, type JsonText } from './json-text.ts';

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
const literalByPlaceholder = new Map(Object.entries(placeholders).map(([word, text]) => [text, word]));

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

/** A reviver that makes a `RawNumber` of each number whose text JavaScript cannot be trusted to write back. */
export const numberAsWritten: SourceReviver = (_key, value, { source = '' }) => {
  if (typeof value !== 'number' || literalByPlaceholder.has(source)) return value;
  return String(value) === source && !isUnsafe(value) ? value : rawNumber(source);
};

/** Like `parseJson`, whose numbers keep their text, but it also accepts `NaN`, `Infinity` and `-Infinity`. */
export function parseKeepingNumbers(text: string): unknown {
  try {
    return parseJson(text);
  } catch {
    return parsePythonJson(text, numberAsWritten);
  }
}

/**
 * Parses a value for users' code: an integer that is not safe becomes a BigInt. A reviver makes parsing ten times as
 * slow, so it is used only if the plain result has a number of that size. Looking at the result costs less than
 * searching the text, in which most floats have as many digits.
 */
export function parseWithBigInts(text: string): unknown {
  const value = parsePythonJson(text);
  return hasUnsafeNumber(value) && /(?<![\d.])\d{16}/.test(text) ? parsePythonJson(text, reviveBigInt) : value;
}

const reviveBigInt: SourceReviver = (_key, value, { source = '' }) =>
  typeof value === 'number' && isUnsafe(value) && isInteger(source) ? BigInt(source) : value;

function hasUnsafeNumber(value: unknown): boolean {
  if (typeof value !== 'object') return typeof value === 'number' && isUnsafe(value);
  if (Array.isArray(value)) return value.some(hasUnsafeNumber);
  for (const key in value) if (hasUnsafeNumber((value as Record<string, unknown>)[key])) return true;
  return false;
}

function isUnsafe(value: number): boolean {
  return Math.abs(value) > Number.MAX_SAFE_INTEGER;
}

function isInteger(source: string): boolean {
  return /^-?\d+$/.test(source);
}

/**
 * Prepares a number for `stringifyPythonJson`. A `number` beyond the safe integers gets an exponent, because its plain
 * digits would be read as an exact integer. Python reads `-0` as the integer 0, so `Math.round(-0.2)` is still an index.
 */
export function pythonNumber(value: number | bigint): unknown {
  if (typeof value === 'bigint') return rawNumber(String(value));
  if (!Number.isFinite(value)) return rawNumber(placeholders[String(value)] ?? 'null');
  if (Object.is(value, -0)) return rawNumber('-0');
  return isUnsafe(value) ? rawNumber(value.toExponential()) : value;
}

/** A replacer for JSON.stringify, which passes the holder of the value as `this`. */
export type Replacer = (this: unknown, key: string, value: unknown) => unknown;

const stringify = JSON.stringify as (value: unknown, replacer: Replacer, indent?: number) => string | undefined;
const placeholderOrQuote = /\\.|"|-?[01]e999/gs;

/**
 * Writes a value as Python does. `replacer` must convert its numbers with `pythonNumber`. Non-finite numbers become
 * Python's literals.
 */
export function stringifyPythonJson(value: unknown, replacer: Replacer, indent?: number): JsonText {
  const text = stringify(value, replacer, indent) ?? 'null';
  return (
    text.includes('e999')
      ? replaceOutsideStrings(text, placeholderOrQuote, (found) => literalByPlaceholder.get(found) ?? found)
      : text
  ) as JsonText;
}

/** Inverse of `parseKeepingNumbers`. */
export function stringifyKeepingNumbers(value: unknown, indent?: number): JsonText {
  const replacer: Replacer = (_, item) =>
    typeof item === 'number' && !Number.isFinite(item) ? pythonNumber(item) : item;
  return stringifyPythonJson(value, replacer, indent);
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
