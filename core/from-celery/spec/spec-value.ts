// Converts a task argument from a Celery client to the nearest value that a Workflow's spec can hold. Kubernetes cannot
// store NaN, numbers beyond 64 bits, or the difference between `1.0` and `1`.
import { isRawNumber, parseJson, type JsonText } from '#core/base/json-text.ts';
import { limits } from '#core/base/limits.ts';
import { strictJson } from '#core/base/python-json.ts';
import { floatKey, floatTextOf } from '#core/resources/workflow/float.ts';
import { namedResultKey } from '#core/resources/workflow/named-result.ts';

const longInteger = /^-?\d{19,}$/;
const int64Max = 2n ** 63n - 1n;

/**
 * Called when the value in the spec differs from the one that was sent, with a clause such as `NaN, which becomes
 * text`.
 */
export type OnLossyConversion = (kind: string, clause: string) => void;

/** Converts JSON text, reporting each difference to `onLoss`. */
export function toSpecValue(text: JsonText, onLoss?: OnLossyConversion): unknown {
  const strict = strictJson(text);
  if (strict !== text) onLoss?.('NaN', 'NaN or Infinity, which a YAML Workflow passes to the task as a string');
  return nearest(parseJson(strict), onLoss);
}

/**
 * A `toSpecValue` with a size budget for the arguments of one spec. Once it is exceeded, `isFull` is true and the
 * values are meaningless.
 */
export function specValuesWithinBudget(): {
  readonly show: (text: JsonText) => unknown;
  readonly isFull: () => boolean;
} {
  let remainingBytes: number = limits.shownSpecBytes;
  const show = (text: JsonText): unknown => {
    remainingBytes -= text.length;
    return remainingBytes < 0 ? {} : toSpecValue(text);
  };
  return { show, isFull: () => remainingBytes < 0 };
}

function nearest(value: unknown, onLoss: OnLossyConversion | undefined): unknown {
  if (typeof value === 'string') return value.toWellFormed();
  if (isRawNumber(value)) return isRepresentable(value.rawJSON, onLoss) ? value : value.rawJSON;
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map((item: unknown) => nearest(item, onLoss));
  if (onLoss !== undefined) reportReservedKeys(value, onLoss);
  return Object.fromEntries(
    Object.entries(value).map(([key, item]) => [
      key === namedResultKey ? `$${key}` : key.toWellFormed(),
      nearest(item, onLoss),
    ]),
  );
}

function reportReservedKeys(value: object, onLoss: OnLossyConversion): void {
  if (floatTextOf(value) !== undefined)
    onLoss(floatKey, `an object whose only key is ${floatKey}, which a YAML Workflow passes to the task as a float`);
  if (Object.hasOwn(value, namedResultKey))
    onLoss(
      'key',
      `the key ${namedResultKey}, which refers to the result of a step in a YAML Workflow and is therefore ` +
        `escaped as $${namedResultKey}`,
    );
}

function isRepresentable(number: string, onLoss: OnLossyConversion | undefined): boolean {
  const fits = longInteger.test(number) ? isInt64(BigInt(number)) : Number.isFinite(Number(number));
  if (!fits) onLoss?.('long', 'a number of more than 64 bits, which a YAML Workflow passes to the task as a string');
  else if (/[.e]/i.test(number) && Number.isInteger(Number(number)))
    onLoss?.('float', `${number}, which a YAML Workflow passes to the task as an integer`);
  return fits;
}

function isInt64(integer: bigint): boolean {
  return integer <= int64Max && integer >= -int64Max - 1n;
}

/**
 * Whether two values are equal apart from what the API server changes: it drops some nulls, sorts keys and reformats
 * numbers.
 */
export function isSameInSpec(one: unknown, other: unknown): boolean {
  const [a, b] = [plain(one), plain(other)];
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
