import { itemMapOf } from '#core/canvas/plan.ts';
import { failureAt } from '#core/workflow/evaluate/failed-member.ts';
import type { RunView } from '#core/workflow/evaluate/run-view.ts';
import { readFailure } from '#core/workflow/state/failure.ts';
import { forEachSlot } from '#core/workflow/state/layout.ts';
import { distanceFromCurrentPass } from '#core/workflow/state/passes.ts';
import { hasEnded, slotStateAt } from '#core/workflow/state/slots.ts';
import { itemPathOf } from '#core/workflow/status/item-path.ts';
import { itemsWithoutValues, itemsWithValues, type InMap } from '#core/workflow/status/member-items.ts';
import { displayState } from '#core/workflow/status/step-rows.ts';
import { isUnavailable } from '#core/workflow/values/value-failure.ts';
import { failureRows, type FailureRow } from '../show/failure-rows.ts';

/**
 * Lists every failed step and map item of a local run, in the format of `kubectl arpeggio failures`. The list is never
 * truncated.
 */
export function localFailures(view: RunView): readonly FailureRow[] {
  const { plan, state, evaluation } = view;
  const rows: FailureRow[][] = [];
  forEachSlot(plan, state.maps, (step, member, at) => {
    const [elementState, slotState] = [evaluation.states[at], slotStateAt(state.slots, at)];
    if ((elementState !== 'Failed' && elementState !== 'Continued') || !hasEnded(slotState)) return;
    const position = { step: step.index, member };
    if (distanceFromCurrentPass(plan, state, position) !== 0) return;
    const { type: errorType, message: errorMessage } = readFailure(failureAt(view, position));
    rows.push(
      failureRows({
        path: step.path,
        state: displayState(elementState, slotState),
        errorType,
        errorMessage,
        ...(step.kind === 'Task' ? { task: step.task } : {}),
        ...(itemMapOf(plan, step) === undefined
          ? {}
          : { failedItems: itemsOf(view, { step, member }), ...itemPathOf(view, position) }),
      }),
    );
  });
  return rows.flat();
}

function itemsOf(view: RunView, inMap: InMap) {
  try {
    return itemsWithValues(view, inMap, Infinity);
  } catch (error) {
    if (!isUnavailable(error)) throw error;
    return itemsWithoutValues(view, inMap);
  }
}
