// Reads the tensors of a binary value (`binary-value.ts`) as JavaScript arrays, or as JSON.
import { encodeBytes } from '../../base/base64-bytes.ts';
import { fieldsOf, type Fields } from '../../base/json-fields.ts';
import type { JsonText } from '../../base/json-text.ts';
import { numberAsWritten, parsePythonJson, pythonNumber, stringifyPythonJson } from '../../base/python-json.ts';
import { decodeBinaryValue, type BinaryValue, type Placeholder, type Tensor, type TensorType } from './binary-value.ts';

export const arrayNames: Readonly<Record<Exclude<TensorType, 'BOOL' | 'BF16'>, string>> = {
  U8: 'Uint8Array',
  I8: 'Int8Array',
  U16: 'Uint16Array',
  I16: 'Int16Array',
  F16: 'Float16Array',
  U32: 'Uint32Array',
  I32: 'Int32Array',
  F32: 'Float32Array',
  F64: 'Float64Array',
  U64: 'BigUint64Array',
  I64: 'BigInt64Array',
};

/** An array without items may have any number of rows, which its size does not bound. */
const maxEmptyRows = 1_000;

/** Undefined unless the object is a placeholder. */
export function tensorOf(object: Fields, { key, tensors }: BinaryValue): Tensor | undefined {
  return Object.hasOwn(object, key) ? tensors[Number(object[key])] : undefined;
}

/** Describes an array of a type that JavaScript lacks. Undefined for any other tensor. */
export function describeForeignArray({ library, dtype, descr, shape }: Placeholder): string | undefined {
  if (shape === undefined) return undefined;
  return library === 'torch'
    ? `a PyTorch tensor of the type ${dtype ?? ''}`
    : `a NumPy array of the type ${JSON.stringify(descr)}`;
}

/** Format 11 has an `as` also for a PyTorch tensor. */
export function isRawBytes({ as, library }: Placeholder): boolean {
  return as !== undefined && library !== 'torch';
}

/** The last dimension is a typed array, and the others are lists. */
export function arrayOf({ dtype, shape, data }: Tensor): unknown {
  const [rows, ...inner] = shape;
  if (rows !== undefined && inner.length > 0) {
    const width = data.length / rows;
    return Array.from({ length: rows }, (_, row) =>
      arrayOf({ dtype, shape: inner, data: data.subarray(row * width, (row + 1) * width) }),
    );
  }
  const items = dtype === 'BOOL' ? Array.from(data, Boolean) : typedArrayOf(dtype, data);
  return rows === undefined ? items[0] : items;
}

/** Copies the bytes, unless their buffer holds nothing else. */
export function ownBufferOf(data: Uint8Array): ArrayBuffer {
  return (data.length === data.buffer.byteLength ? data : new Uint8Array(data)).buffer as ArrayBuffer;
}

function typedArrayOf(dtype: Exclude<TensorType, 'BOOL'>, data: Uint8Array): ArrayLike<unknown> {
  const buffer = ownBufferOf(data);
  // A bfloat16 is the upper half of a float32.
  if (dtype === 'BF16') return new Float32Array(Uint32Array.from(new Uint16Array(buffer), (bits) => bits << 16).buffer);
  return new (Reflect.get(globalThis, arrayNames[dtype]) as new (from: ArrayBuffer) => Float32Array)(buffer);
}

/**
 * An array becomes lists, and bytes and frames become Celery's typed value for bytes. Throws RangeError for an array
 * that lists cannot show, unless `describesOthers` replaces it with its description.
 */
export function binaryValueAsJson(content: Uint8Array, describesOthers: boolean = false): JsonText {
  const binary = decodeBinaryValue(content);
  const jsonOf = (tensor: Tensor, placeholder: Placeholder): unknown => {
    if (placeholder.entries !== undefined) return placeholder.entries;
    const rows = tensor.shape.reduce((product, size) => product * (size || 1), 1);
    const isEmpty = tensor.data.length === 0 && rows > maxEmptyRows;
    const other = isEmpty
      ? `an empty array of the shape ${tensor.shape.join(' × ')}`
      : describeForeignArray(placeholder);
    if (other !== undefined && !describesOthers) throw new RangeError(other);
    return other ?? (isRawBytes(placeholder) ? typedBytes(tensor.data) : arrayOf(tensor));
  };
  const value = parsePythonJson(binary.valueText, (key, item, context) => {
    const tensor = tensorOf(fieldsOf(item), binary);
    return tensor === undefined ? numberAsWritten(key, item, context) : jsonOf(tensor, fieldsOf(item));
  });
  return stringifyPythonJson(value, (_, item) => {
    if (ArrayBuffer.isView(item)) return Array.from(item as Float32Array);
    return typeof item === 'number' || typeof item === 'bigint' ? pythonNumber(item) : item;
  });
}

/**
 * Bytes that are valid UTF-8 stay readable text, and others become base64, as in kombu (kombu/utils/json.py, 5.7.0).
 */
function typedBytes(bytes: Uint8Array): unknown {
  try {
    return { __type__: 'bytes', __value__: new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes) };
  } catch {
    return { __type__: 'base64', __value__: encodeBytes(bytes) };
  }
}
