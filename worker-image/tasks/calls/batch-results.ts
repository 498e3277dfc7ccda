// Checks what the function of a task with `batchSize` gets and returns: an item from each call, and a result or an
// error for each.
import { types } from 'node:util';
import { isError } from '../errors/is-error.ts';

export class BatchMismatch extends Error {
  override readonly name = 'BatchMismatch';
}

export function itemIn(args: readonly unknown[], at: number, task: string): unknown {
  if (at in args) return args[at];
  throw new TypeError(`${task} has batchSize, but the call has no item: pass one as its first argument`);
}

/** Checks what the function has returned for `count` items. A function without a result gives each call `null`. */
export function resultsOfBatch(returned: unknown, count: number, task: string): readonly unknown[] {
  if (returned === undefined || returned === null) return Array.from({ length: count });
  const isList = Array.isArray(returned) || (ArrayBuffer.isView(returned) && Symbol.iterator in returned);
  const results = isList ? [...(returned as Iterable<unknown>)] : undefined;
  if (results?.length === count) return results;
  const found = results === undefined ? `a value of the type ${typeof returned}` : `${results.length} results`;
  const error = new BatchMismatch(`${task} returned ${found} for ${count} items: return a list with one for each item`);
  if (isList) throw error;
  // No item is to blame, so a split would only repeat the function's effects.
  return Array.from({ length: count }, () => error);
}

/**
 * The same for a map's batch, whose length the operator checks. It is one call, which an error in place of any result
 * fails. `count` is undefined for a stream.
 */
export function resultsOfMapBatch(returned: unknown, count: number | undefined): unknown {
  if (count !== undefined && (returned === undefined || returned === null)) return Array.from({ length: count });
  const error = Array.isArray(returned) ? returned.find(isError) : undefined;
  if (error !== undefined) throw error;
  // These would be encoded as bytes.
  return types.isUint8Array(returned) || types.isUint8ClampedArray(returned) ? [...returned] : returned;
}
