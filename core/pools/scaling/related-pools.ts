// Finds the worker pools that are connected by shared queues. The autoscaler divides work only among these, so it can
// ignore all other pools.

/**
 * Returns the pools that serve any of `queueNames`, and those that share queues with them, directly or transitively.
 */
export function relatedPools<T extends { readonly queues: { readonly queueNames: readonly string[] } }>(
  queueNames: readonly string[],
  pools: readonly T[],
): readonly T[] {
  const reached = new Set(queueNames);
  for (let known = 0; ;) {
    const related = pools.filter(({ queues }) => queues.queueNames.some((queue) => reached.has(queue)));
    if (related.length === known) return related;
    known = related.length;
    for (const { queues } of related) for (const queue of queues.queueNames) reached.add(queue);
  }
}
