import { positionsInPlan } from '#core/canvas/step-position.ts';
import { describeFailedElement } from './failure-text.ts';
import { forEachTaskSlot } from '../state/layout.ts';
import type { LastErrors } from '../decide/observation.ts';
import type { RunDisplayView } from '../evaluate/run-view.ts';
import { displayErrorText } from '../state/display-error.ts';
import { readSlot } from '../state/slots.ts';
import type { TaskSlot } from './step-rows.ts';
import { itemsAt } from './summary.ts';

/**
 * Builds the status message of a run that is only awaiting the retry of a task: which task failed, with what error, and
 * when it is retried. Returns undefined if the run waits for something else.
 */
export function describeNextAttempt(
  view: RunDisplayView,
  dueAt: string | undefined,
  lastErrors: LastErrors | undefined,
): string | undefined {
  const next = dueAt === undefined ? undefined : nextAttempt(view);
  if (next === undefined) return undefined;
  const { step, member, at } = next;
  const { attempt } = readSlot(view.state.slots, at);
  const { path, name, task } = step;
  const named = name === undefined ? {} : { name };
  const items = step.map === -1 ? {} : itemsAt(view, step, member);
  const element = describeFailedElement({ path, ...named, task, ...items }, positionsInPlan(view.plan));
  const last = lastErrors?.get(at);
  const how = last?.attempt === attempt - 1 ? ` failed with ${displayErrorText(last.failure, view)}, and` : '';
  return `${element}${how} will be retried at ${dueAt} (attempt ${attempt + 1})`;
}

function nextAttempt({ plan, state, evaluation }: RunDisplayView): TaskSlot | undefined {
  let found: TaskSlot | undefined;
  forEachTaskSlot(plan, state.maps, (step, member, at) => {
    if (found !== undefined || evaluation.states[at] !== 'Active') return;
    const slot = readSlot(state.slots, at);
    const isNext = slot.state === 'Scheduled' && slot.attempt > 0 && slot.atTicks === evaluation.nextDueTicks;
    if (isNext) found = { step, member, at };
  });
  return found;
}
