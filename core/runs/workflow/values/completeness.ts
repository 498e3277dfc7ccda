// A chain, group, chord or map with `onFailure: Continue` lets the run go on after something in it has failed. Its
// value is then null. This file tells that case from an element that completed and has a value of its own. It reads
// only the state slots, the stored state of each task.
import { membersOf } from '#core/runs/canvas/members.ts';
import {
  stepAt,
  type MapStep,
  type Plan,
  type PlanStep,
  isLoop,
  type LoopStep,
  testOf,
} from '#core/runs/canvas/plan.ts';
import { currentMemberOf } from '#core/runs/workflow/state/passes.ts';
import { mapInstanceAt, memberAt } from '../state/map-instance.ts';
import type { StepMember } from '../state/expanded-map.ts';
import { slotOf } from '../state/layout.ts';
import type { RunState } from '../state/run-state.ts';
import { slotStateAt } from '../state/slots.ts';

type Ended = Pick<RunState, 'slots' | 'maps'>;

/** Whether something failed within a composite that has `onFailure: Continue`. */
export function hasToleratedFailure(plan: Plan, state: Ended, step: PlanStep, member: number): boolean {
  return step.onFailure === 'Continue' && step.kind !== 'Task' && !isComplete(plan, state, step, member);
}

/** Whether an element that has ended has a value, which may be the null of a tolerated failure. */
export function hasValue(plan: Plan, state: Ended, at: StepMember | undefined): boolean {
  if (at === undefined) return false;
  const { step: index, member } = at;
  const step = stepAt(plan, index);
  return step.kind === 'Task' ? isComplete(plan, state, step, member) : isCompleteAt(plan, state, index, member);
}

/**
 * Whether everything within an element ended without a failure that is not tolerated, so that it has a value of its
 * own.
 */
function isComplete(plan: Plan, state: Ended, step: PlanStep, member: number): boolean {
  switch (step.kind) {
    case 'Task':
    case 'Wait': {
      const own = slotStateAt(state.slots, slotOf(plan, state.maps, step.index, member));
      return own === 'Succeeded' || own === 'PassedOver' || own === 'Continued';
    }
    case 'Map':
      return isLoop(step) ? isCompleteLoop(plan, state, step, member) : isCompleteMap(plan, state, step, member);
    default:
      // For a chord, this includes the header: a skipped body with `onFailure: Continue` would look complete.
      return membersOf(step).every((each) => isCompleteAt(plan, state, each, member));
  }
}

function isCompleteAt(plan: Plan, state: Ended, index: number, member: number): boolean {
  const step = stepAt(plan, index);
  const own = slotStateAt(state.slots, slotOf(plan, state.maps, index, member));
  if (own === 'PassedOver' || step.onFailure === 'Continue') return true;
  // It may have failed itself, before anything in it began.
  return own !== 'Failed' && isComplete(plan, state, step, member);
}

function isCompleteLoop(plan: Plan, state: Ended, step: LoopStep, outer: number): boolean {
  const member = currentMemberOf(plan, state, { step: step.index, member: outer });
  if (member === undefined || !isCompleteAt(plan, state, step.each, member)) return false;
  return (
    step.loop.kind === 'Retry' ||
    slotStateAt(state.slots, slotOf(plan, state.maps, testOf(step), member)) === 'PassedOver'
  );
}

function isCompleteMap(plan: Plan, state: Ended, map: MapStep, member: number): boolean {
  const instance = mapInstanceAt(plan, state.maps, { step: map.index, member });
  if (instance === undefined) return false;
  for (let nth = 0; nth < instance.count; nth += 1) {
    if (!isCompleteAt(plan, state, map.each, memberAt(instance, nth))) return false;
  }
  return true;
}
