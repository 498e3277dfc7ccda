/**
 * Splits elements, in order, into batches of at most `maxBatchBytes` each. A larger element gets a batch of its own.
 */
export function partsByBytes<T>(
  all: readonly T[],
  bytesOf: (each: T) => number,
  bytesAPart: number,
): readonly (readonly T[])[] {
  const parts: T[][] = [];
  let left = 0;
  for (const each of all) {
    const bytes = bytesOf(each);
    if (bytes > left || parts.length === 0) {
      parts.push([]);
      left = bytesAPart;
    }
    parts.at(-1)?.push(each);
    left -= bytes;
  }
  return parts;
}
