import { membersOf } from '#core/runs/canvas/members.ts';
import { type Plan, stepAt } from '#core/runs/canvas/plan.ts';
import { slotOf } from './layout.ts';
import type { RunState } from './run-state.ts';
import { readSlot } from './slots.ts';

/** Whether any state slot within an element has left its initial state. */
export function hasBegun(plan: Plan, state: Pick<RunState, 'slots' | 'maps'>, index: number, member: number): boolean {
  const step = stepAt(plan, index);
  const slot = readSlot(state.slots, slotOf(plan, state.maps, index, member));
  if (slot.state !== 'Waiting' || slot.attempt > 0) return true;
  if (step.kind === 'Map') return state.maps.has(slotOf(plan, state.maps, index, member));
  return membersOf(step).some((inner) => hasBegun(plan, state, inner, member));
}
