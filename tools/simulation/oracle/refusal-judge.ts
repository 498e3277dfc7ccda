import type { Surroundings } from '../surroundings.ts';

/** What keeps a worker from hearing where a task is known, or an operator from knowing it. */
const hindering = /^(Operator|TwoLeaders|Api|Watch|Redis|Secret|Depths|Request|Answer|Slow|Clock)/;

/** Holds workers to P26: a task that comes with a new image is not given up while workers that know it are there or coming. */
export function judgeRefusal({ oracle, swarm }: Surroundings, task: string, isRefused: boolean): void {
  if (isRefused) oracle.coverage.add('New task', 'Refused');
  else if (swarm.pool?.releasesAtMs === undefined) return;
  const allowed = { RefusedAfterFault: oracle.aftermath.lasts(hindering) };
  oracle.hold('P26', !isRefused, () => `${task} was refused though a new image brings it`, allowed);
}
