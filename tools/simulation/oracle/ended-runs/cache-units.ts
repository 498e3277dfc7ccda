// Splits a task call into the units that the cache stores separately, so that the cache checker can compare chunks and
// batches item by item.
import { elements } from '#core/base/json-span.ts';
import type { Task } from '../../canvas/canvas.ts';
import type { Execution } from '../workflow-case.ts';

/** One cache entry: a whole call, or one item of a chunk or batch. */
export interface CacheUnit {
  /** A key that is the same for equal calls. */
  readonly call: string;
  /** Undefined if it is not known. */
  readonly result: string | undefined;
}

type Called = Pick<Execution, 'args' | 'kwargs'> & { readonly chunk?: { readonly items: readonly string[] } };

/** The units of a call with this result. */
export function cacheUnitsOf(
  task: Task | undefined,
  { args, kwargs, chunk }: Called,
  result?: string,
): readonly CacheUnit[] {
  const { items = [] } = chunk ?? {};
  if (items.length > 0) return ofItems(items, [], result);
  if (task?.batched === undefined) return [{ call: JSON.stringify([args, kwargs]), result }];
  return ofItems(elements(args[0] ?? '') ?? [], [...args.slice(1), kwargs], result);
}

function ofItems(
  items: readonly string[],
  others: readonly string[],
  result: string | undefined,
): readonly CacheUnit[] {
  const results = elements(result ?? '');
  return items.map((item, at) => ({ call: JSON.stringify([item, others]), result: results?.[at] }));
}
