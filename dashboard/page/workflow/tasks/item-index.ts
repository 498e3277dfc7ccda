/**
 * Formats the index of the map item that a task processes. In nested maps it has one index for each level, such as
 * `3.17`. Undefined for a task outside any map.
 */
export function formatItemIndex(item: number | undefined, itemPath: readonly number[] | undefined): string | undefined {
  return itemPath?.join('.') ?? item?.toString();
}
