// Handles a task that stops what follows it, as Celery allows: by clearing `self.request.chain` or
// `self.request.callbacks`. The cleared steps are marked PassedOver.
import { stepAt, type Plan } from '#core/canvas/plan.ts';
import { continuationOf } from '#core/canvas/continuation.ts';
import type { SlotRecord } from '../state/advance.ts';
import { hasBegun } from '#core/workflow/state/has-begun.ts';
import { slotOf } from '../state/layout.ts';
import type { RunState } from '../state/run-state.ts';
import { readSlot } from '../state/slots.ts';
import type { Observation } from './observation.ts';

type SlotsAndMaps = Pick<RunState, 'slots' | 'maps'>;

/**
 * Returns the state changes that mark the cleared steps. They are written together with the task's success, so no copy
 * of the run's state has the success without the marks.
 */
export function clearedByTask(
  plan: Plan,
  state: SlotsAndMaps,
  seen: Observation,
  success: SlotRecord,
): readonly SlotRecord[] {
  if (seen.seen !== 'Succeeded' || seen.cleared === undefined || success.slot.state !== 'Succeeded') return [];
  const { rest, links, laterLinks } = continuationOf(plan, stepAt(plan, seen.step));
  // Celery attaches the callbacks of a chain to its last task, so they are cleared with it.
  const ofChain = plan.sent?.asCelery === true ? [...rest, ...laterLinks] : rest;
  const cleared = seen.cleared.flatMap((what) => (what === 'chain' ? ofChain : links));
  // A task whose result was lost runs again. By then it is too late to stop what followed its first run.
  if (cleared.some((step) => hasBegun(plan, state, step, seen.member))) return [];
  return cleared.map((step) => {
    const at = slotOf(plan, state.maps, step, seen.member);
    return { at, slot: { ...readSlot(state.slots, at), state: 'PassedOver', atTicks: success.slot.atTicks } };
  });
}
