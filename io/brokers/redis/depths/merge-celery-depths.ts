// Merges the in-flight messages of Celery workers into a reading of queue depths, so that the scaler can treat them
// like Arpeggio's own workers.
import type { InFlightCount, WorkerLease } from '../../broker-depths.ts';
import { podUidOf } from '../../unacked-set.ts';
import type { RedisDepths } from './read-depths.ts';

/**
 * A Celery worker counts as running one task for each message that it holds. Its pod counts as cordoned (taking no more
 * tasks) only once the worker has confirmed the cordon in its lease.
 */
export function mergeCeleryDepths(
  { unackedSets, ...depths }: RedisDepths,
  held: readonly InFlightCount[],
): Omit<RedisDepths, 'unackedSets'> {
  const setsByPod = Map.groupBy(unackedSets, ({ name }) => podUidOf(name));
  const taken = [...held, ...depths.leases.flatMap((lease) => earlyAckedTasks(lease, setsByPod.get(lease.podUid)))];
  const running = new Map([...setsByPod.keys()].map((podUid) => [podUid, 0]));
  for (const { podUid, count, isOver } of taken) {
    if (isOver !== true) running.set(podUid, (running.get(podUid) ?? 0) + count);
  }
  const leases = depths.leases.map((lease): WorkerLease => {
    const busy = running.get(lease.podUid);
    return busy === undefined ? lease : { ...lease, busy: Math.min(busy, lease.slots) };
  });
  const stillConsuming = new Set(leases.flatMap(({ podUid, isResting }) => (isResting === false ? [podUid] : [])));
  return {
    ...depths,
    leases,
    ...(depths.taken === undefined ? {} : { taken: [...depths.taken, ...taken] }),
    cordoned: new Map([...depths.cordoned].filter(([podUid]) => !stillConsuming.has(podUid))),
  };
}

/**
 * Tasks that were acknowledged early, and so are in no unacked set. They count as in flight, so that their pod is not
 * removed while they run.
 */
function earlyAckedTasks(
  { podUid, early }: WorkerLease,
  setsOfPod: RedisDepths['unackedSets'] = [],
): readonly InFlightCount[] {
  if (early === undefined) return [];
  const incarnation = Math.max(...setsOfPod.map(({ name }) => numberOf(name)));
  return [...Map.groupBy(early, (queue) => queue)].map(([queue, tasks]) => {
    return { podUid, incarnation, queue, count: tasks.length };
  });
}

/** Parses the name of an unacked set: see `UnackedSet`. */
function numberOf(name: string): number {
  return Number(name.slice(name.lastIndexOf('.') + 1));
}
