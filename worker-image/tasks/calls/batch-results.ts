// Checks what the function of a task with `batchSize` gets and returns: an item from each call, and a result or an
// error for each.
import { isError } from '../errors/is-error.ts';
import { BatchMismatch } from './run-in-halves.ts';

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

/** The batch of a map is one call, which an error in place of any result fails. */
export function withoutErrors(returned: unknown): unknown {
  const error = Array.isArray(returned) ? returned.find(isError) : undefined;
  if (error !== undefined) throw error;
  return returned;
}
