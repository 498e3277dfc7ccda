// Converts the JSON result of a task into the values that the CEL library evaluates, keeping large integers exact.
import { isRawNumber, parseJson, type JsonText } from '#core/base/json-text.ts';
import { parsePythonJson, type SourceReviver } from '#core/base/python-json.ts';
import { isOmitted } from '#core/celery/values/preview.ts';

/**
 * Integers of up to this many characters are exact. A longer one becomes a double, as does every number with a point or
 * an exponent.
 */
const exactDigits = 64;

/**
 * Stands for a part of a binary result that its preview omits. CEL has no such type, so a condition that uses the part
 * fails, instead of deciding by a wrong value.
 */
const unreadable = Symbol('omitted');

/**
 * Converts JSON text to a value for CEL. Integers become `bigint`, which is CEL's int, and other numbers doubles.
 * Objects become Maps, so that no key is confused with a property of JavaScript objects. Throws SyntaxError for text
 * that is not JSON even as Python writes it, and RangeError when the nesting is deeper than the stack.
 */
export function expressionValueOf(text: JsonText): unknown {
  try {
    return convert(parseJson(text));
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    return parsePythonJson(text, revive);
  }
}

/**
 * Slower than `convert`, but needed for text with Python's `NaN` or `Infinity`. It receives the source text of each
 * number.
 */
const revive: SourceReviver = (_key, value, { source }) => {
  if (typeof value === 'number') return isExact(source) ? BigInt(source) : value;
  if (isOmitted(value)) return unreadable;
  return typeof value === 'object' && value !== null && !Array.isArray(value) ? new Map(Object.entries(value)) : value;
};

function convert(value: unknown): unknown {
  // `parseJson` returns a RawNumber for every number whose text matters, so a plain number loses nothing here.
  if (typeof value === 'number') return Number.isInteger(value) ? BigInt(value) : value;
  if (isRawNumber(value)) return isExact(value.rawJSON) ? BigInt(value.rawJSON) : Number(value.rawJSON);
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(convert);
  if (isOmitted(value)) return unreadable;
  return new Map(Object.entries(value).map(([key, item]) => [key, convert(item)]));
}

function isExact(source: string | undefined): source is string {
  return source !== undefined && source.length <= exactDigits && /^-?[0-9]+$/.test(source);
}
