// `{$float: 1}` in a task's arguments or a map's items stands for `1.0`. The API server stores `1.0` as `1`, which for a
// Python task is another value, so a whole number needs this form to stay a float.
import { isRawNumber, plainNumber, stringifyJson, type JsonText } from '#core/base/json-text.ts';

export const floatKey = '$float';

/** Matches the compact JSON of the object. It cannot match within a string, where the quotes are escaped. */
const floatObjects = /\{"\$float":(-?\d[\d.eE+-]*)\}/g;

function withPoint(number: string): string {
  return /^-?\d+$/.test(number) ? `${number}.0` : number;
}

/** Writes a value as JSON, with the number in place of each `{$float: …}`. */
export function stringifyWithFloats(value: unknown): JsonText {
  const text = stringifyJson(value);
  return text.includes(floatKey)
    ? (text.replace(floatObjects, (_, number: string) => withPoint(number)) as JsonText)
    : text;
}

/** The number of a `{$float: …}`, with a decimal point or an exponent. Undefined for any other value. */
export function floatTextOf(value: unknown): string | undefined {
  if (typeof value !== 'object' || value === null || !Object.hasOwn(value, floatKey)) return undefined;
  const number: unknown = Reflect.get(value, floatKey);
  const isValid = Object.keys(value).length === 1 && (typeof number === 'number' || isRawNumber(number));
  return isValid ? withPoint(stringifyJson(number)) : undefined;
}

/** Whether the API server would store this number without a decimal point and without an exponent. */
export function isStoredAsInteger(number: number): boolean {
  return /^-?\d+$/.test(String(number));
}

/** Returns a number in a form that stays a float in the API server, and any other value as it is. */
export function asFloat(value: unknown): unknown {
  if (typeof value !== 'number' && !isRawNumber(value)) return value;
  const number = plainNumber(value);
  return isStoredAsInteger(number) ? { [floatKey]: number } : value;
}
