/**
 * A weighted random shuffle: an item with weight 3 comes first three times as often as one with weight 1. Decides the
 * order in which a worker tries its queues. `random` returns numbers in [0, 1).
 */
export function weightedShuffle<T>(
  items: readonly T[],
  weightOf: (thing: T) => number,
  random: () => number,
): readonly T[] {
  return items
    .map((thing) => ({ thing, at: -Math.log(1 - random()) / weightOf(thing) }))
    .sort((one, other) => one.at - other.at)
    .map(({ thing }) => thing);
}
