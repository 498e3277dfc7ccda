// Builds the outcome that `finally` tasks receive as their first argument: the run's final state, its reason, and the
// ids of the failed tasks.
import { type PlanStep, stepAt } from '#core/runs/canvas/plan.ts';
import type { StepMember } from '#core/runs/workflow/state/expanded-map.ts';
import { slotOf } from '#core/runs/workflow/state/layout.ts';
import { currentMembersAt, forEachCurrentSlotOf } from '#core/runs/workflow/state/passes.ts';
import type { RunOutcome } from './call.ts';
import { endingOf } from '../evaluate/ending.ts';
import type { RunView } from '../evaluate/run-view.ts';
import { hasAborted } from '../state/aborted.ts';
import { endedTaskId, type RunIdentity } from './message.ts';
import { hasEnded, readSlot, slotStateAt } from '../state/slots.ts';

/** Maximum number of failed task ids in an outcome. */
const maxReportedFailures = 100;

/** The outcome of an element, or by default of the run. Before it has ended, that is the outcome it would have now. */
export function outcomeOf(run: RunIdentity, view: RunView, element?: StepMember): RunOutcome {
  const { plan, state, evaluation } = view;
  const at = element === undefined ? 0 : slotOf(plan, state.maps, element.step, element.member);
  const ending = endingOf(evaluation.states[at] ?? 'Waiting', state.cancelled);
  return { ...ending, failed: ending.state === 'Succeeded' ? [] : failedIds(run, view, element) };
}

type SlotVisitor = (step: PlanStep, member: number, at: number) => void;

function forEachSlotWithin(view: RunView, { step, member }: StepMember, visit: SlotVisitor): void {
  const { plan, state } = view;
  visit(stepAt(plan, step), member, slotOf(plan, state.maps, step, member));
  const { count, at } = currentMembersAt(plan, state, { step, member });
  for (let nth = 0; nth < count; nth += 1) forEachSlotWithin(view, at(nth), visit);
}

/** Ids of tasks that failed, and of elements that failed before any of their tasks began, in the order of the spec. */
function failedIds(run: RunIdentity, view: RunView, element: StepMember | undefined): readonly string[] {
  const { plan, state, evaluation } = view;
  const ids: string[] = [];
  const collect: SlotVisitor = (step, member, at) => {
    if (ids.length >= maxReportedFailures || step.role !== 'Member' || evaluation.states[at] !== 'Failed') return;
    if (step.kind !== 'Task' && (!hasEnded(slotStateAt(state.slots, at)) || hasAborted(state.slots, at))) return;
    ids.push(endedTaskId(run, { step: step.index, member }, readSlot(state.slots, at)));
  };
  if (element === undefined) for (const step of plan.steps) forEachCurrentSlotOf(plan, state, step, collect);
  else forEachSlotWithin(view, element, collect);
  return ids;
}
