// Runs a batch again in halves when it runs out of GPU memory, as `python/arpeggio_launcher/memory/halves.py` does.
import { gpuOutOfMemory } from '#core/pools/out-of-memory.ts';
import { isError } from '../errors/is-error.ts';

export class BatchMismatch extends Error {
  override readonly name = 'BatchMismatch';
}

/** `splits` gets an error and the size of its part. */
export async function runInHalves(
  run: (items: unknown[]) => unknown,
  items: readonly unknown[],
  splits: (error: unknown, size: number) => boolean,
): Promise<unknown> {
  try {
    return await run([...items]);
  } catch (error) {
    if (items.length <= 1 || !splits(error, items.length)) throw error;
  }
  const middle = Math.ceil(items.length / 2);
  const halves: unknown[][] = [];
  for (const half of [items.slice(0, middle), items.slice(middle)]) {
    const results = await runInHalves(run, half, splits);
    // The operator checks only the total, which could be right although results belong to other items.
    if (!Array.isArray(results) || results.length !== half.length)
      throw new BatchMismatch(
        `for ${half.length} items of a split batch, the task did not return a list of ${half.length} results`,
      );
    halves.push(results);
  }
  return halves.flat();
}

export function isOutOfGpuMemory(error: unknown): boolean {
  const seen = new Set<unknown>();
  for (let each = error; isError(each) && !seen.has(each); each = each.cause) {
    if (gpuOutOfMemory.test(each.message)) return true;
    seen.add(each);
  }
  return false;
}
