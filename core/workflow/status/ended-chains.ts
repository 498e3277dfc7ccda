import { stepAt, type Plan, type PlanStep } from '#core/canvas/plan.ts';
import { continuationOf } from '#core/canvas/continuation.ts';
import { positionOrPath, positionsInPlan } from '#core/canvas/step-position.ts';
import type { RunView } from '../evaluate/run-view.ts';
import { forEachTaskSlot, slotOf } from '../state/layout.ts';
import { slotStateAt } from '../state/slots.ts';

/**
 * Describes, for a Workflow's status, which tasks ended their chain early or cleared their callbacks, as Celery allows
 * through `self.request`. Returns undefined if none did. It is derived from the state slots (the stored state of each
 * task): an element without `when` can be PassedOver only by such a task.
 */
export function describeEndedChains({ plan, state, evaluation }: RunView): string | undefined {
  if (!evaluation.states.includes('PassedOver')) return undefined;
  const isCleared = (steps: readonly number[], member: number): boolean =>
    steps.length > 0 &&
    steps.every((step) => slotStateAt(state.slots, slotOf(plan, state.maps, step, member)) === 'PassedOver') &&
    hasUnconditional(plan, steps);
  let first: string | undefined;
  let count = 0;
  forEachTaskSlot(plan, state.maps, (step, member, at) => {
    if (slotStateAt(state.slots, at) !== 'Succeeded') return;
    const { rest, links } = continuationOf(plan, step);
    const did = isCleared(rest, member)
      ? 'ended its chain early'
      : isCleared(links, member)
        ? 'cleared its callbacks'
        : '';
    if (did === '') return;
    count += 1;
    first ??= `task ${step.task} (${formatPath(plan, step, member)}) ${did}`;
  });
  return first === undefined || count === 1 ? first : `${first}, and so did ${count - 1} more`;
}

function hasUnconditional(plan: Plan, steps: readonly number[]): boolean {
  return steps.some((step) => stepAt(plan, step).when === undefined);
}

function formatPath(plan: Plan, { path, map }: PlanStep, member: number): string {
  const position = positionOrPath(path, positionsInPlan(plan));
  return map === -1 ? position : `${position}, member ${member}`;
}
