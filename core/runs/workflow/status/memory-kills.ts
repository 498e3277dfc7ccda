// Finds the steps that succeeded after one of their processes was killed for memory. Their status says so, because the
// limit may fail the next run.
import { itemMapOf, stepAt } from '#core/runs/canvas/plan.ts';
import { deathErrorTypes, findDeathCause, isMemoryDeath } from '#core/pools/death-cause.ts';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import type { LastErrors } from '../decide/observation.ts';
import type { RunView } from '../evaluate/run-view.ts';
import { stepMemberOfSlot } from '../state/expanded-map.ts';
import { readError, type Failure } from '../state/failure.ts';

/** By the id of a row in `status.steps`. The previous status has those from before a restart of the operator. */
export function memoryKillsOf(
  { plan, state }: RunView,
  lastErrors: LastErrors | undefined,
  { steps = [] }: WorkflowStatus = {},
): ReadonlyMap<number, string> {
  const kills = new Map(
    steps.flatMap((row) => (row.state === 'Succeeded' && row.lastError !== undefined ? [[row.id, row.lastError]] : [])),
  );
  for (const [at, { failure }] of lastErrors ?? []) {
    const kill = describeMemoryKill(failure);
    if (kill === undefined) continue;
    const step = stepAt(plan, at < plan.steps.length ? at : stepMemberOfSlot(state.maps, at).step);
    kills.set((itemMapOf(plan, step) ?? step).index, kill);
  }
  return kills;
}

/** The text has no user data. Most failures are not parsed, because this runs for every status. */
function describeMemoryKill({ exc }: Failure): string | undefined {
  const cause = findDeathCause(exc);
  if (cause === undefined || !isMemoryDeath(cause)) return undefined;
  const { type } = readError(exc);
  return deathErrorTypes.has(type) ? `${type}: ${cause}` : undefined;
}
