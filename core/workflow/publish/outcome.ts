// Builds the outcome that `finally` tasks receive as their first argument: the run's final state, its reason, and the
// ids of the failed tasks.
import type { RunOutcome } from './call.ts';
import { endingOf } from '../evaluate/ending.ts';
import type { RunView } from '../evaluate/run-view.ts';
import { hasAborted } from '../state/aborted.ts';
import { forEachSlot } from '../state/layout.ts';
import { endedTaskId, type RunIdentity } from './message.ts';
import { hasEnded, readSlot, slotStateAt } from '../state/slots.ts';

/** Maximum number of failed task ids in an outcome. */
const maxReportedFailures = 100;

/** If the root has not ended yet, returns the outcome that the run would have now. */
export function outcomeOf(run: RunIdentity, view: RunView): RunOutcome {
  const { cancelled } = view.state;
  const root = view.evaluation.states[0] ?? 'Waiting';
  const ending = endingOf(root, cancelled);
  return { ...ending, failed: ending.state === 'Succeeded' ? [] : failedIds(run, view) };
}

/** Ids of tasks that failed, and of elements that failed before any of their tasks began, in the order of the spec. */
function failedIds(run: RunIdentity, { plan, state, evaluation }: RunView): readonly string[] {
  const ids: string[] = [];
  forEachSlot(plan, state.maps, (step, member, at) => {
    if (ids.length >= maxReportedFailures || step.role !== 'Member' || evaluation.states[at] !== 'Failed') return;
    if (step.kind !== 'Task' && (!hasEnded(slotStateAt(state.slots, at)) || hasAborted(state.slots, at))) return;
    ids.push(endedTaskId(run, { step: step.index, member }, readSlot(state.slots, at)));
  });
  return ids;
}
