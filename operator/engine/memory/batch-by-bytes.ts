/**
 * Splits elements, in order, into batches of at most `maxBatchBytes` each. A larger element gets a batch of its own.
 */
export function batchByBytes<T>(
  all: readonly T[],
  bytesOf: (each: T) => number,
  maxBatchBytes: number,
): readonly (readonly T[])[] {
  const batches: T[][] = [];
  let remaining = 0;
  for (const each of all) {
    const bytes = bytesOf(each);
    if (bytes > remaining || batches.length === 0) {
      batches.push([]);
      remaining = maxBatchBytes;
    }
    batches.at(-1)?.push(each);
    remaining -= bytes;
  }
  return batches;
}
