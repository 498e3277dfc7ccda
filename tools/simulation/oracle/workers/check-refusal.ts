// Checks invariant P26: during a rollout, an old worker must not fail a task as unknown if the new image has it.
import type { WorldContext } from '../../world-context.ts';

/** Faults that keep a worker from learning which workers know a task, or an operator from knowing it. */
const discoveryFaults = /^(Operator|TwoLeaders|Api|Watch|Redis|Secret|Depths|Request|Answer|Slow|Clock)/;

/** Call it whenever a worker starts or refuses a task. */
export function checkRefusal({ oracle, swarm }: WorldContext, task: string, isRefused: boolean): void {
  if (isRefused) oracle.coverage.add('New task', 'Refused');
  else if (swarm.pool?.rolloutAtMs === undefined) return;
  const allowed = { RefusedAfterFault: oracle.aftermath.isActive(discoveryFaults) };
  oracle.assert('P26', !isRefused, () => `${task} was refused though a new image brings it`, allowed);
}
