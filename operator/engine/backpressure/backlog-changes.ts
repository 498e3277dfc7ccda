// Computes the updates to a run's backlog counts: how many due tasks backpressure holds back, for each queue. They are
// stored in Redis with the run, so that pools also scale for tasks that are not in the broker yet.
import type { AdvanceRequest } from '#core/runs/workflow/state/advance.ts';
import type { DueAttempt, DueAttempts } from './due-attempts.ts';

/** Returns the new count of each queue whose count differs from the one written last. */
export function backlogChanges(
  written: ReadonlyMap<string, number>,
  { counts, withheld }: DueAttempts,
  published: readonly DueAttempt[],
): AdvanceRequest['backlogCounts'] {
  const held = new Map([...written.keys()].map((queue) => [queue, 0]));
  for (const [queue, ofQueue] of counts) {
    held.set(
      queue,
      [...ofQueue.values()].reduce((sum, each) => sum + each, 0),
    );
  }
  for (const [queue, count] of withheld) held.set(queue, (held.get(queue) ?? 0) + count);
  for (const { route } of published) held.set(route.queue, (held.get(route.queue) ?? 0) - 1);
  return [...held]
    .filter(([queue, count]) => count !== (written.get(queue) ?? 0))
    .map(([queue, count]) => ({ queue, held: count }));
}
