// The API server stores `1.0` as `1`, rounds integers beyond 64 bits, and has no NaN. So in a task's arguments, a map's
// items and a template's parameters, such a number is marked: `{$float: 1}`, `{$int: "18446744073709551615"}`,
// `{$float: "NaN"}`. The task gets the number itself.
import { isRawNumber, stringifyJson, type JsonText } from '#core/base/json-text.ts';

export const floatKey = '$float';
export const integerKey = '$int';

/** Matches the compact JSON of a mark. It cannot match within a string, where the quotes are escaped. */
const marks = /\{"\$float":(?:(-?\d[\d.eE+-]*)|"(NaN|-?Infinity|-0\.0)")\}|\{"\$int":"(0|-?[1-9]\d*)"\}/g;

export function isIntegerText(text: string): boolean {
  return /^-?\d+$/.test(text);
}

/** Writes a value as JSON, with its number in place of each mark. */
export function stringifyUnmarked(value: unknown): JsonText {
  const text = stringifyJson(value);
  if (!text.includes('{"$')) return text;
  return text.replace(marks, (_, float?: string, special?: string, integer?: string) =>
    float !== undefined && isIntegerText(float) ? `${float}.0` : (float ?? special ?? integer ?? ''),
  ) as JsonText;
}

/** The number that a mark stands for, as Python writes it in JSON. Undefined for any other value. */
export function markedNumberText(value: unknown): string | undefined {
  if (typeof value !== 'object' || value === null) return undefined;
  if (!Object.hasOwn(value, floatKey) && !Object.hasOwn(value, integerKey)) return undefined;
  const text = stringifyUnmarked(value);
  return text.startsWith('{') ? undefined : text;
}

/** The mark for the number with this text. Undefined if the API server keeps its value and its type. */
export function markOf(text: string): object | undefined {
  if (isIntegerText(text)) return BigInt.asIntN(64, BigInt(text)) === BigInt(text) ? undefined : { [integerKey]: text };
  const number = Number(text);
  if (Object.is(number, -0)) return { [floatKey]: '-0.0' };
  if (!Number.isFinite(number)) return { [floatKey]: String(number) };
  return isIntegerText(String(number)) ? { [floatKey]: number } : undefined;
}

/** The text of a number, marked or not. Undefined for any other value. */
export function numberTextOf(value: unknown): string | undefined {
  return plainNumberText(value) ?? markedNumberText(value);
}

function plainNumberText(value: unknown): string | undefined {
  if (typeof value === 'number') return String(value);
  return isRawNumber(value) ? value.rawJSON : undefined;
}

/** Marks each number within a value that the API server would change. Numbers count as their JSON text. */
export function markNumbers(value: unknown): unknown {
  return replaceNumbers(value, markOf, numberTextOf);
}

/** Copies a value with each number replaced. A number for which `replace` returns undefined stays. */
export function replaceNumbers(
  value: unknown,
  replace: (text: string) => unknown,
  textOf: (value: unknown) => string | undefined = plainNumberText,
): unknown {
  const text = textOf(value);
  if (text !== undefined) return replace(text) ?? value;
  if (typeof value !== 'object' || value === null) return value;
  const inner = (item: unknown): unknown => replaceNumbers(item, replace, textOf);
  if (Array.isArray(value)) return value.map(inner);
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, inner(item)]));
}
