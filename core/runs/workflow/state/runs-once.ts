// Identifies tasks that must run at most once (`retry.onLost: Fail`), so that recovery from data loss never runs them
// again, either directly or by recomputing the list of a map that contains one.
import { membersOf } from '#core/runs/canvas/members.ts';
import { listInputOf, stepAt, type MapStep, type Plan, type PlanStep } from '#core/runs/canvas/plan.ts';
import { mapInstanceAt } from './map-instance.ts';
import type { StepMember } from './expanded-map.ts';
import type { RunState } from './run-state.ts';

/** Whether a task must not run twice. If its result is lost, it is not recomputed. */
export function runsOnce(step: PlanStep): boolean {
  return step.kind === 'Task' && step.retry?.onLost === 'Fail';
}

/**
 * Whether a map contains a task that must run only once. The list of such a map cannot change after it is expanded: a
 * new list would run all members again.
 */
export function containsRunOnceTask({ steps }: Plan, { each, width }: MapStep): boolean {
  return steps.slice(each, each + width).some(runsOnce);
}

/** Whether the list of such a map, which is already expanded, depends on the result of this member of a step. */
export function feedsRunOnceMap(plan: Plan, { maps }: Pick<RunState, 'maps'>, { step, member }: StepMember): boolean {
  return plan.steps.some((map) => {
    if (map.kind !== 'Map' || map.over.from !== 'Input' || !containsRunOnceTask(plan, map)) return false;
    const isInput = inputsOf(plan, map).some((input) => isWithin(plan, step, input));
    return isInput && mapInstanceAt(plan, maps, { step: map.index, member }) !== undefined;
  });
}

function inputsOf(plan: Plan, map: MapStep): readonly number[] {
  const input = listInputOf(map);
  if (input.from === 'Step') return [input.step];
  if (input.from === 'Steps') return input.steps;
  return input.from === 'Header' ? membersOf(stepAt(plan, input.chord)) : [];
}

function isWithin(plan: Plan, step: number, element: number): boolean {
  return step === element || membersOf(stepAt(plan, element)).some((inner) => isWithin(plan, step, inner));
}

/**
 * Only a worker knows whether its Celery app lets a lost task run again. So a worker that acknowledges a step early
 * first stores this text under `noResultMarkerIdOf` the step.
 */
export const earlyAckMarker = 'AcknowledgedEarly';

/** Part of the error of a lost attempt that must not be repeated. */
export const forbiddenByApp = 'it is not run again, because acks_late or reject_on_worker_lost is False';
