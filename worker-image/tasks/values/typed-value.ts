// Decodes a task's JSON arguments, including the typed values with which Celery's kombu library encodes dates, bytes,
// decimals and UUIDs.
import { fieldsOf } from '#core/base/json-fields.ts';
import type { JsonText } from '#core/base/json-text.ts';
import { parseWithBigInts } from '#core/base/python-json.ts';

/** Celery's form for values that JSON does not have: `{"__type__": …, "__value__": …}`. */
interface TypedValue {
  readonly __type__: string;
  readonly __value__: unknown;
}

/**
 * A date with a time becomes a Date, and bytes become a Uint8Array. A date alone, a time, a decimal and a UUID become
 * text.
 */
function decodeTyped({ __type__: type, __value__: value }: TypedValue): unknown {
  const text = type === 'uuid' ? fieldsOf(value)['hex'] : value;
  if (typeof text !== 'string') return value;
  switch (type) {
    case 'datetime':
      return new Date(/(Z|[+-]\d\d:?\d\d)$/.test(text) ? text : `${text}Z`);
    case 'bytes':
      return new TextEncoder().encode(text);
    case 'base64':
      return new Uint8Array(Buffer.from(text, 'base64'));
    case 'uuid':
      return text.replace(/^(.{8})(.{4})(.{4})(.{4})(.{12})$/, '$1-$2-$3-$4-$5');
    default:
      return value;
  }
}

/** Returns the value that an object is a placeholder for, or undefined if it is an ordinary object. */
type Revive = (object: Readonly<Record<string, unknown>>, decode: (part: unknown) => unknown) => unknown;

/** Decodes the text of an argument or a result, including typed values. An integer that is not safe is a BigInt. */
export function decodeValue(text: JsonText, revive?: Revive): unknown {
  const value = parseWithBigInts(text);
  return revive !== undefined || text.includes('"__type__"') ? withTypes(value, revive) : value;
}

/** Replaces all typed values, at any depth. */
function withTypes(value: unknown, revive: Revive | undefined): unknown {
  if (Array.isArray(value)) return value.map((item) => withTypes(item, revive));
  if (typeof value !== 'object' || value === null) return value;
  // The fields of a registered type may have placeholders.
  if (isTyped(value)) return decodeTyped(revive ? { ...value, __value__: withTypes(value.__value__, revive) } : value);
  const revived = revive?.(value as Readonly<Record<string, unknown>>, (part) => withTypes(part, revive));
  return revived ?? Object.fromEntries(Object.entries(value).map(([key, item]) => [key, withTypes(item, revive)]));
}

export function isTyped(value: unknown): value is TypedValue {
  if (typeof value !== 'object' || value === null) return false;
  return '__type__' in value && '__value__' in value && Object.keys(value).length === 2;
}
