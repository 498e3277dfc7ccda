// Binary results (`binary`): extracts the bytes and typed arrays of a task's result as tensors for the value store, and
// turns stored tensors, including those from NumPy, back into JavaScript arrays.
import { randomUUID } from 'node:crypto';
import { types } from 'node:util';
import { elements } from '#core/base/json-span.ts';
import type { JsonText } from '#core/base/json-text.ts';
import {
  decodeBinaryValue,
  encodeBinaryValue,
  unusedTensorKey,
  isBinaryValue,
  type Placeholder,
  type Tensor,
  type TensorType,
} from '#core/celery/values/binary-value.ts';
import {
  arrayNames,
  arrayOf,
  binaryValueAsJson,
  describeForeignArray,
  isRawBytes,
  ownBufferOf,
  tensorOf,
} from '#core/celery/values/tensor-items.ts';
import type { BinaryResult } from '#core/tasks/execution/outcome.ts';
import { decodeValue } from './typed-value.ts';
import type { StoredContent } from './value-request.ts';
import { ValueUnavailable } from './value-unavailable.ts';

const typesByName = new Map<string, TensorType>(
  Object.entries(arrayNames).map(([type, name]) => [name, type as TensorType]),
);

/** Collects the bytes and typed arrays of one result while it is encoded. */
export class TensorWriter {
  /**
   * A random key that no value of a task has. It is replaced later by a stable one, so that the digest is the same in
   * every run.
   */
  readonly #placeholderKey = randomUUID();
  readonly #tensors: Tensor[] = [];

  /** Returns the placeholder. The bytes are copied, because the next item of a chunk may use the same array. */
  add(value: ArrayBufferLike | ArrayBufferView): object {
    const view = ArrayBuffer.isView(value) ? value : new Uint8Array(value);
    const data = new Uint8Array(view.buffer, view.byteOffset, view.byteLength).slice();
    const name = Object.prototype.toString.call(value).slice('[object '.length, -1);
    const dtype = typesByName.get(name) ?? 'U8';
    const shape = [dtype === 'U8' ? data.length : (view as Float32Array).length];
    const index = this.#tensors.push({ dtype, shape, data }) - 1;
    return { [this.#placeholderKey]: String(index), as: dtype === 'U8' ? containerKindOf(value, name) : undefined };
  }

  /** Builds the object to store from a JSON text with these placeholders. Undefined if there are none. */
  resultOf(text: JsonText): BinaryResult | undefined {
    if (this.#tensors.length === 0) return undefined;
    const key = unusedTensorKey(text);
    const valueText = text.replaceAll(this.#placeholderKey, () => key) as JsonText;
    return { content: encodeBinaryValue({ valueText, key, tensors: this.#tensors }), items: this.#itemsIn(text) };
  }

  #itemsIn(text: JsonText): number | undefined {
    if (!text.startsWith(`{"${this.#placeholderKey}"`)) return elements(text)?.length;
    const [only] = this.#tensors;
    return only?.dtype === 'U8' ? undefined : only?.shape[0];
  }
}

function containerKindOf(value: object, name: string): string {
  if (Buffer.isBuffer(value)) return 'Buffer';
  if (types.isAnyArrayBuffer(value)) return 'ArrayBuffer';
  return name === 'Uint8Array' ? 'bytes' : name;
}

/**
 * Decodes an object of the value store for a task. Throws `ValueUnavailable` for types that JavaScript does not have.
 */
export function decodeStoredValue(content: StoredContent): unknown {
  if (!('tensors' in content || isBinaryValue(content))) return decodeValue(storedValueAsJson(content));
  const binary = 'tensors' in content ? content : decodeBinaryValue(content);
  return decodeValue(binary.valueText, (object, decode) => {
    const tensor = tensorOf(object, binary);
    if (tensor === undefined) return undefined;
    return 'entries' in object ? decode(object['entries']) : valueOf(tensor, object);
  });
}

/** Converts an object of the value store to JSON, as if its task had no `binary`: an array becomes a list. */
export function storedValueAsJson(content: Uint8Array): JsonText {
  if (!isBinaryValue(content))
    return Buffer.from(content.buffer, content.byteOffset, content.length).toString('utf8') as JsonText;
  return binaryValueAsJson(content, true);
}

/** Each array gets a buffer of its own, so that its `buffer` holds nothing else and is aligned. */
function valueOf(tensor: Tensor, placeholder: Placeholder): unknown {
  const foreign = describeForeignArray(placeholder);
  if (foreign !== undefined)
    throw new ValueUnavailable(
      `an argument has ${foreign}, which JavaScript does not support; convert it in the task that returns it`,
    );
  if (!isRawBytes(placeholder)) return arrayOf(tensor);
  const { as } = placeholder;
  const buffer = ownBufferOf(tensor.data);
  if (as === 'Buffer') return Buffer.from(buffer);
  if (as === 'ArrayBuffer') return buffer;
  if (as === 'DataView') return new DataView(buffer);
  return as === 'Uint8ClampedArray' ? new Uint8ClampedArray(buffer) : new Uint8Array(buffer);
}
