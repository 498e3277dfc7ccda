// Calls an async function for every item with limited concurrency. The benchmark uses it to create and delete many
// objects.

/** How many requests the benchmark has in flight by default. */
const DEFAULT_CONCURRENCY = 32;

export async function forEachConcurrently<T>(
  items: readonly T[],
  act: (item: T) => Promise<unknown>,
  concurrency = DEFAULT_CONCURRENCY,
): Promise<void> {
  const remaining = items.values();
  const work = async (): Promise<void> => {
    for (const item of remaining) await act(item);
  };
  await Promise.all(Array.from({ length: concurrency }, work));
}
