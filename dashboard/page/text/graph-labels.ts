// Labels for the maps and groups in the graph of a run: how a map divides its items, and the `maxParallel` and
// `maxFailures` limits.
import type { ElementLimits, GraphElement } from '#core/runs/canvas/graph-element.ts';

/** Describes one member of a map, such as `for each batch of 64`. */
export function describeMapMember({ batch, chunk }: ElementLimits = {}): string {
  if (batch !== undefined) return `for each batch of ${batch}`;
  return chunk === undefined ? 'for each item' : `for each chunk of ${chunk}`;
}

/** Describes an element's limits, such as `2 at a time, 5% may fail`. Empty if it has none. */
export function describeElementLimits({ path, bounds = {} }: GraphElement): string {
  const { maxParallel, maxFailures } = bounds;
  const label = [
    ...(maxParallel === undefined ? [] : [`${maxParallel} at a time`]),
    ...(maxFailures === undefined ? [] : [`${maxFailures === 0 ? 'none' : maxFailures} may fail`]),
  ].join(', ');
  // Within a map, the limits apply to each outer item, while the counts next to this label are totals over all outer
  // items.
  return label !== '' && path.includes('.map.each') ? `${label}, for each outer item` : label;
}
