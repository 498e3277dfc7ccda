// How a run records that a group, chord or map has aborted. It aborts when more of its members have failed than
// `maxFailures` allows, or when its list of results is already too long.
import { isHandler } from '#core/runs/canvas/members.ts';
import { stepAt, type Plan } from '#core/runs/canvas/plan.ts';
import type { StepMember } from './expanded-map.ts';
import { slotOf } from './layout.ts';
import type { RunState } from './run-state.ts';
import { hasEnded, readSlot, slotStateAt, type Slot, type Slots } from './slots.ts';

/**
 * Returns the stored state of a group, chord or map that has aborted. Its attempt number is 1, whereas an element that
 * ended before it began has 0. A flag could not mark the abort, because the checkpoint in the status stores no flags.
 */

export function abortedSlot(state: 'Failed' | 'Continued', atTicks: number): Slot {
  return { state, lost: 0, carried: false, attempt: 1, atTicks };
}

/** Whether the composite in state slot `at` has aborted. */
export function hasAborted(slots: Slots, at: number): boolean {
  return hasEnded(slotStateAt(slots, at)) && readSlot(slots, at).attempt === 1;
}

/** Whether a step lies within an element that aborted. Handlers of the element and of its members do not count. */
export function isWithinAborted(
  plan: Plan,
  { slots, maps }: Pick<RunState, 'slots' | 'maps'>,
  { step, member }: StepMember,
): boolean {
  let inner = stepAt(plan, step);
  for (; inner.parent !== -1 && !isHandler(plan, inner); inner = stepAt(plan, inner.parent)) {
    if (hasAborted(slots, slotOf(plan, maps, inner.parent, member))) return true;
  }
  return false;
}

/** Whether a task must not be sent and has to stop: its run is cancelled, or an enclosing element has aborted. */
export function isCancelledOrAborted(
  plan: Plan,
  state: Pick<RunState, 'slots' | 'maps' | 'cancelled'>,
  at: StepMember,
): boolean {
  return (state.cancelled !== '' && stepAt(plan, at.step).role === 'Member') || isWithinAborted(plan, state, at);
}
