import { stringifyJson, type JsonText } from '../../base/json-text.ts';

/*
 * Encodes and decodes a value with bytes, arrays, tensors or frames. It is one object in the value store, passed by an
 * ordinary reference, or an inline value (`inline-value.ts`).
 * The object is a safetensors file, so that a client can read it without Arpeggio:
 *
 * - 8 bytes, little-endian: the length of the header. They end in zero bytes, which JSON never contains.
 * - The header, as JSON. Each tensor has an entry under its number. `__metadata__.value` is the JSON of the result, in
 *   which each tensor is replaced by an object with the key `__metadata__.key`. No other object there has this key.
 * - The tensors, little-endian and in row-major order. Those with the widest items come first, so all are aligned.
 *
 * `python/arpeggio_launcher/large_values/binary.py` implements the same format.
 */

/**
 * Message header: bytes and arrays in the task's result go to the value store in binary. Its value is `{"isList":
 * BOOLEAN}`, with the same meaning as in `join-header.ts`.
 */
export const binaryHeader = 'arpeggio_binary';

export const defaultTensorKey = '$tensor';

/** The safetensors types that both runtimes support, with the size of one item in bytes. */
export const itemBytes = {
  BOOL: 1,
  U8: 1,
  I8: 1,
  U16: 2,
  I16: 2,
  F16: 2,
  BF16: 2,
  U32: 4,
  I32: 4,
  F32: 4,
  U64: 8,
  I64: 8,
  F64: 8,
} as const;

export type TensorType = keyof typeof itemBytes;

export interface Tensor {
  readonly dtype: TensorType;
  readonly shape: readonly number[];
  readonly data: Uint8Array;
}

/**
 * The fields of the object that replaces a tensor in the JSON of the result, besides the key that holds the tensor's
 * name.
 */
export interface Placeholder {
  /**
   * Absent for an array of numbers. Otherwise the tensor is raw bytes, and this is their original type: `bytes`,
   * `bytearray`, `Buffer`, `ArrayBuffer`, `DataView`, `Uint8ClampedArray`, or `numpy` for an array of a type that
   * safetensors lacks.
   */
  readonly as?: string;
  /** With `numpy`: the type as the format `.npy` describes it. */
  readonly descr?: unknown;
  /** The shape of an array whose type safetensors lacks. Its tensor is raw bytes. */
  readonly shape?: readonly number[];
  /**
   * The package that Python needs for the value. `pandas` is an Arrow IPC stream. Format 11 gives `torch` and `pandas`
   * an `as` and a `descr` that mean nothing.
   */
  readonly library?: 'numpy' | 'torch' | 'pandas';
  /** With `torch`: the name of its type, such as `bfloat16`. */
  readonly dtype?: string;
  /**
   * A Python dict with keys other than strings, as JSON has it. Its tensor is empty, and `keys` has the keys with their
   * types, in the same order.
   */
  readonly entries?: unknown;
}

export interface BinaryValue {
  readonly valueText: JsonText;
  readonly key: string;
  /** Each tensor's name is its index. */
  readonly tensors: readonly Tensor[];
}

interface Entry extends Omit<Tensor, 'data'> {
  readonly data_offsets: readonly [number, number];
}

const lengthBytes = 8;

/** Whether an object of the value store is binary. Otherwise it is JSON. */
export function isBinaryValue(content: Uint8Array): boolean {
  return content.length > lengthBytes && content[lengthBytes - 1] === 0;
}

/** Chooses a placeholder key that does not occur in `text`. The same text always gets the same key. */
export function unusedTensorKey(text: string): string {
  let key = defaultTensorKey;
  for (let tries = 1; text.includes(`"${key}"`); tries += 1) key = `${defaultTensorKey}${tries}`;
  return key;
}

export function encodeBinaryValue({ valueText, key, tensors }: BinaryValue): Uint8Array {
  const ordered = [...tensors.entries()].sort(([, one], [, other]) => itemBytes[other.dtype] - itemBytes[one.dtype]);
  const entries: Record<string, Entry> = {};
  let end = 0;
  for (const [name, { dtype, shape, data }] of ordered)
    entries[name] = { dtype, shape, data_offsets: [end, (end += data.length)] };
  const header = new TextEncoder().encode(stringifyJson({ __metadata__: { key, value: valueText }, ...entries }));
  const start = lengthBytes + Math.ceil(header.length / 8) * 8;
  const content = new Uint8Array(start + end).fill(0x20, lengthBytes, start);
  new DataView(content.buffer).setBigUint64(0, BigInt(start - lengthBytes), true);
  content.set(header, lengthBytes);
  for (const [name, { data }] of ordered) content.set(data, start + (entries[name]?.data_offsets[0] ?? 0));
  return content;
}

/** The tensors are views of `content`. */
export function decodeBinaryValue(content: Uint8Array): BinaryValue {
  const start = lengthBytes + Number(new DataView(content.buffer, content.byteOffset).getBigUint64(0, true));
  const header = JSON.parse(new TextDecoder().decode(content.subarray(lengthBytes, start))) as Record<string, unknown>;
  const { __metadata__: metadata, ...entries } = header;
  const { key, value } = metadata as { readonly key: string; readonly value: JsonText };
  // JavaScript iterates over integer keys in ascending order.
  const tensors = (Object.values(entries) as Entry[]).map(({ dtype, shape, data_offsets: [from, to] }) => ({
    dtype,
    shape,
    data: content.subarray(start + from, start + to),
  }));
  return { valueText: value, key, tensors };
}
