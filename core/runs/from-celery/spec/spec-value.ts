// Converts a task argument from a Celery client to a value of a Workflow's spec: the exact one for YAML, which runs as it
// is written, and the nearest one for a sent canvas, whose spec only displays what `celeryCanvas` runs.
import { isRawNumber, parseJson, stringifyJson, type JsonText } from '#core/base/json-text.ts';
import { limits } from '#core/base/limits.ts';
import { parseKeepingNumbers, strictJson } from '#core/base/python-json.ts';
import { markedNumberText, markNumbers } from '#core/resources/workflow/marked-numbers.ts';
import { namedResultKey } from '#core/resources/workflow/named-result.ts';
import { Untranslatable } from '../untranslatable.ts';
import { excerpt } from '../wire-signature.ts';

const longInteger = /^-?\d{19,}$/;
const int64Max = 2n ** 63n - 1n;

/** Converts an argument of `task` for YAML. Throws `Untranslatable` if the task would get another value. */
export function toExactSpecValue(text: JsonText, task: string): unknown {
  const value = parseKeepingNumbers(text);
  const obstacle = obstacleIn(value);
  if (obstacle === undefined) return markNumbers(value);
  throw new Untranslatable(
    `the arguments of ${excerpt(task)}`,
    `contain ${obstacle}; change that value, or send the canvas to arpeggio.run`,
  );
}

function obstacleIn(value: unknown): string | undefined {
  if (typeof value === 'string')
    return value.isWellFormed()
      ? undefined
      : `${excerpt(stringifyJson(value))}, which Kubernetes cannot store: it is not valid Unicode`;
  if (typeof value !== 'object' || value === null || isRawNumber(value)) return undefined;
  const number = markedNumberText(value);
  if (number !== undefined)
    return `${excerpt(stringifyJson(value))}, which a YAML Workflow reads as the number ${number}`;
  if (Object.hasOwn(value, namedResultKey))
    return `${excerpt(stringifyJson(value))}, whose key ${namedResultKey} refers to the result of a step in a YAML Workflow`;
  return Object.entries(value)
    .flat()
    .map(obstacleIn)
    .find((found) => found !== undefined);
}

/**
 * Converts arguments for display, within a size budget for one spec. Once it is exceeded, `isFull` is true and the
 * values are meaningless.
 */
export function specValuesWithinBudget(): {
  readonly show: (text: JsonText) => unknown;
  readonly isFull: () => boolean;
} {
  let remainingBytes: number = limits.shownSpecBytes;
  const show = (text: JsonText): unknown => {
    remainingBytes -= text.length;
    return remainingBytes < 0 ? {} : nearest(parseJson(strictJson(text)));
  };
  return { show, isFull: () => remainingBytes < 0 };
}

function nearest(value: unknown): unknown {
  if (typeof value === 'string') return value.toWellFormed();
  if (isRawNumber(value)) return isRepresentable(value.rawJSON) ? value : value.rawJSON;
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(nearest);
  return Object.fromEntries(
    Object.entries(value).map(([key, item]) => [
      key === namedResultKey ? `$${key}` : key.toWellFormed(),
      nearest(item),
    ]),
  );
}

function isRepresentable(number: string): boolean {
  return longInteger.test(number) ? isInt64(BigInt(number)) : Number.isFinite(Number(number));
}

function isInt64(integer: bigint): boolean {
  return integer <= int64Max && integer >= -int64Max - 1n;
}

/**
 * Whether two values are equal apart from what the API server changes: it drops some nulls, sorts keys and reformats
 * numbers.
 */
export function isSameInSpec(one: unknown, other: unknown): boolean {
  const a = plain(one);
  const b = plain(other);
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return a === b;
  if (Array.isArray(a) !== Array.isArray(b) || (Array.isArray(a) && a.length !== (b as unknown[]).length)) return false;
  const field = (of: object, key: string): unknown => (Object.hasOwn(of, key) ? Reflect.get(of, key) : null);
  return [...new Set([...Object.keys(a), ...Object.keys(b)])].every((key) =>
    isSameInSpec(field(a, key), field(b, key)),
  );
}

function plain(value: unknown): unknown {
  if (!isRawNumber(value)) return value ?? null;
  return Number(value.rawJSON);
}
