// Counts the waiting tasks of a queue or pool, for the dashboard's pages of queues and pools.
import type { PoolRow, QueueRow } from '../../messages.ts';

/** The tasks that wait in the broker, plus those that the operator holds back because of backpressure. */
export function waitingInQueue({ waiting, held }: QueueRow): number | undefined {
  return waiting === undefined ? undefined : waiting + (held ?? 0);
}

/** The tasks that wait in the queues that a pool serves. Undefined if none of them reports a count. */
export function waitingForPool({ namespace, queues }: PoolRow, all: readonly QueueRow[]): number | undefined {
  const served = all.filter((queue) => queue.namespace === namespace && queues.includes(queue.name));
  const counts = served.flatMap((queue) => waitingInQueue(queue) ?? []);
  return counts.length === 0 ? undefined : counts.reduce((sum, count) => sum + count, 0);
}
