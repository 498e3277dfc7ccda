// Serializes what a TypeScript task returns as the JSON that Celery and kombu use, including bytes, dates, maps and
// sets. Values that JSON would silently lose are rejected with an explanation.
import { isUtf8 } from 'node:buffer';
import { types } from 'node:util';
import { isoOf } from '#core/base/iso-date.ts';
import { nullText, type JsonText } from '#core/base/json-text.ts';
import { pythonNumber, stringifyPythonJson, type Replacer } from '#core/base/python-json.ts';
import { isError } from '../errors/is-error.ts';
import { lossOf } from './hidden-contents.ts';

/** A task returned or reported a value that cannot be serialized. Celery's clients know this error by its name. */
export class EncodeError extends Error {
  override readonly name = 'EncodeError';

  constructor(message: string) {
    super(message);
    // The stack begins where `encodeValue` was called, because the author of the task looks for that line.
    Error.captureStackTrace(this, encodeValue);
  }
}

/**
 * Encodes a task's result, or the details of a state, as JSON. Bytes and dates become Celery's typed values, which
 * tasks in Python and in TypeScript decode again. Infinite numbers and NaN are written as Python writes them. Throws
 * `EncodeError`. With `tensors`, bytes and typed arrays go there, and the text has their placeholders.
 */
export function encodeValue(value: unknown, tensors?: Tensors): JsonText {
  if (value === null || value === undefined) return nullText;
  try {
    if (tensors !== undefined) return stringifyPythonJson(wrapBuffer(value), encoderInto(tensors));
    return stringifyPythonJson(value, encodeMember);
  } catch (error) {
    throw error instanceof EncodeError ? error : new EncodeError(reasonOf(error));
  }
}

interface Tensors {
  add(value: ArrayBufferLike | ArrayBufferView): object;
}

function encoderInto(tensors: Tensors): Replacer {
  const copies = new Map<object, object>();
  return function encode(key, json) {
    const value = (this as Readonly<Record<string, unknown>>)[key];
    if (value instanceof WrappedBuffer) return tensors.add(value.buffer);
    if (types.isAnyArrayBuffer(value) || ArrayBuffer.isView(value)) return tensors.add(value);
    return withWrappedBuffers(encodeMember.call(this, key, json), copies);
  };
}

/** Hides a Buffer from `JSON.stringify`, whose call of its `toJSON` would make a list with a number for each byte. */
class WrappedBuffer {
  readonly buffer: Buffer;

  constructor(buffer: Buffer) {
    this.buffer = buffer;
  }
}

function wrapBuffer(value: unknown): unknown {
  return Buffer.isBuffer(value) ? new WrappedBuffer(value) : value;
}

/** An object always gets the same copy, so that `JSON.stringify` still notices one that contains itself. */
function withWrappedBuffers(json: unknown, copies: Map<object, object>): unknown {
  if (typeof json !== 'object' || json === null || !Object.values(json).some((each) => Buffer.isBuffer(each)))
    return json;
  const copy = copies.get(json) ?? wrapBuffersIn(json);
  copies.set(json, copy);
  return copy;
}

function wrapBuffersIn(json: object): object {
  if (Array.isArray(json)) return json.map(wrapBuffer);
  return Object.fromEntries(Object.entries(json).map(([key, each]) => [key, wrapBuffer(each)]));
}

/**
 * The replacer for `JSON.stringify`: `this[key]` is the original value, and `json` is what the value's own `toJSON`
 * made of it.
 */
function encodeMember(this: unknown, key: string, json: unknown): unknown {
  const original = (this as Readonly<Record<string, unknown>>)[key];
  const value = original === json || ignoresToJson(original) ? original : json;
  // A function within an object is a method, and is left out as JSON does. Anywhere else a value is expected.
  if (typeof value === 'function' && key !== '' && !Array.isArray(this)) return undefined;
  return encodeByType(key, value);
}

function encodeByType(key: string, value: unknown): unknown {
  switch (typeof value) {
    case 'number':
    case 'bigint':
      return pythonNumber(value);
    case 'function':
    case 'symbol':
      throw new EncodeError(`${describeKey(key)} is a ${typeof value}, which cannot be serialized as JSON`);
    case 'object':
      return value === null ? null : encodeObject(key, value);
    default:
      return value;
  }
}

/** The `toJSON` of dates and Buffers loses their type, and so does the one that many apps give to BigInt. */
function ignoresToJson(value: unknown): boolean {
  return typeof value === 'bigint' || types.isDate(value) || ArrayBuffer.isView(value);
}

function encodeObject(key: string, value: object): unknown {
  if (Array.isArray(value)) return value;
  if (Object.getPrototypeOf(value) === Object.prototype) return checkedFields(key, value);
  if (types.isDate(value)) return typedDate(key, value);
  if (types.isAnyArrayBuffer(value)) return typedBytes(new Uint8Array(value));
  if (ArrayBuffer.isView(value)) return encodeView(value);
  if (types.isMap(value)) return encodeMap(key, value);
  if (types.isSet(value)) return [...value];
  if (isError(value)) return encodeThrown(value);
  return types.isBoxedPrimitive(value) ? encodeByType(key, value.valueOf()) : checkedFields(key, value);
}

function checkedFields(key: string, value: object): object {
  const loss = lossOf(value);
  if (loss === undefined) return value;
  throw new EncodeError(`${describeKey(key)} is ${loss}`);
}

/** The range of Python's `datetime`. Python could not read a date outside it. */
const firstMs = Date.parse('0001-01-01T00:00:00Z');
const endMs = Date.parse('+010000-01-01T00:00:00Z');

function typedDate(key: string, date: Date): unknown {
  const ms = date.getTime();
  if (ms >= firstMs && ms < endMs) return { __type__: 'datetime', __value__: isoOf(ms) };
  throw new EncodeError(
    `${describeKey(key)} is ` +
      (Number.isNaN(ms) ? 'an invalid date' : "a date outside the range of Python's datetime"),
  );
}

/** Arrays of bytes become bytes. Arrays of numbers, such as those of a model, become lists. */
function encodeView(view: ArrayBufferView): unknown {
  if (types.isUint8Array(view) || types.isUint8ClampedArray(view) || types.isDataView(view))
    return typedBytes(new Uint8Array(view.buffer, view.byteOffset, view.byteLength));
  return [...(view as unknown as Iterable<number | bigint>)];
}

/**
 * Bytes that are valid UTF-8 stay readable text, and others become base64, as in kombu (kombu/utils/json.py, 5.7.0).
 */
function typedBytes(bytes: Uint8Array): unknown {
  const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  return isUtf8(bytes)
    ? { __type__: 'bytes', __value__: buffer.toString('utf8') }
    : { __type__: 'base64', __value__: buffer.toString('base64') };
}

function encodeMap(key: string, map: ReadonlyMap<unknown, unknown>): unknown {
  const entries = [...map].map(([name, value]): [string, unknown] => {
    if (typeof name === 'object' || typeof name === 'function' || typeof name === 'symbol')
      throw new EncodeError(
        `${describeKey(key)} is a Map whose keys are ${typeof name}s, but JSON keys must be strings`,
      );
    return [name as string, value];
  });
  const fields = Object.fromEntries(entries);
  if (Object.keys(fields).length === map.size) return fields;
  throw new EncodeError(
    `${describeKey(key)} is a Map with keys that are equal as strings, such as 1 and '1'; use keys of one type`,
  );
}

/**
 * Encodes an error within a result, such as one from `Promise.allSettled`. JSON does not see the name and the message
 * of an error, nor the errors within an AggregateError.
 */
function encodeThrown(error: Error): unknown {
  const { name, message, cause, errors } = error as Partial<AggregateError>;
  return Object.assign({ name, message, cause, errors }, error);
}

function describeKey(key: string): string {
  return key === '' ? 'the value' : JSON.stringify(key);
}

/**
 * Explains why a value cannot be encoded. V8 draws a circular structure over several lines; only the line that closes
 * the circle is kept.
 */
function reasonOf(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const [first = '', ...others] = error.message.split('\n');
  const closing = others.at(-1)?.replace(/^[\s|-]*/, '');
  if (first.includes('circular')) return `the value has a circular reference: ${closing ?? first}`;
  return error instanceof RangeError
    ? 'the value is nested too deeply, or has a circular reference'
    : `${error.name}: ${first}`;
}
