// Builds the join header of a task whose result becomes part of a list, such as that of a chord or a map. It gives the
// worker the size budget of the list, so that results go to the value store (S3 or a volume) once the list would be too
// large for a message.
import { limits } from '#core/base/limits.ts';
import { defaultCacheLimits } from '#core/tasks/cache/cache-entry.ts';
import { joinsOf, maxJoinBytes } from '#core/runs/canvas/joins.ts';
import { tasksReadByConditions, tasksSplitByOperator } from '#core/runs/canvas/read-values.ts';
import type { TaskStep } from '#core/runs/canvas/plan.ts';
import type { Join } from '#core/celery/values/join-header.ts';
import { resultLimitOf } from '../decide/result-limit.ts';
import type { RunView } from '../evaluate/run-view.ts';
import { slotCount, slotOf } from '../state/layout.ts';

/** Results up to this size stay inline, because a reference is not much shorter. */
const shortBytes = 256;

/**
 * Limits the list of a task with `cache` to half of the result cache in Redis. If the results of one list filled the
 * cache, its last results would evict its first ones.
 */
function maxListCapacityOf({ cache }: TaskStep): number {
  return cache === undefined ? Infinity : defaultCacheLimits.maxBytes / 2;
}

/** Returns undefined if the result always goes through Redis. */
export function joinFor(
  { plan, state, payloadLimits }: Pick<RunView, 'plan' | 'state' | 'payloadLimits'>,
  step: TaskStep,
  member: number,
): Join | undefined {
  const planned = payloadLimits.byReference === undefined ? undefined : joinsOf(plan).get(step.index);
  if (planned === undefined || tasksSplitByOperator(plan).has(step.index)) return undefined;
  const map = plan.steps[step.parent];
  const isList = map?.kind === 'Map' && map.chunk !== undefined && map.each === step.index;
  const isRead = tasksReadByConditions(plan).has(step.index);
  // A condition may read one item of a batch, whatever the size of the batch is.
  if (isRead && isList) return undefined;
  const budgetBytes = Math.min(maxJoinBytes(planned, payloadLimits.listBytes), maxListCapacityOf(step));
  // Results up to this size fit even if every step has one, so most runs need no counting.
  const bytesPerSlot = Math.floor(budgetBytes / slotCount(plan, state.maps));
  return {
    key: String(slotOf(plan, state.maps, planned.list, member)),
    above: Math.max(bytesPerSlot, isRead ? limits.conditionValueBytes : shortBytes),
    room: budgetBytes,
    most: resultLimitOf(plan, step.index, payloadLimits),
    isList,
  };
}
