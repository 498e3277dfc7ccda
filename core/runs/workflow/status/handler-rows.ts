// Builds the parts of a Workflow's status that describe its handlers (`link`, `linkError` and `finally`): the list
// `handlers`, and the summary of those that failed.
import { limits } from '#core/base/limits.ts';
import { type TaskStep, itemMapOf } from '#core/runs/canvas/plan.ts';
import type { HandlerStatus } from '#core/resources/workflow/workflow-status.ts';
import { currentSlotOf } from '#core/runs/workflow/state/passes.ts';
import type { PositionOf } from '#core/runs/canvas/step-position.ts';
import type { RunView, RunDisplayView } from '../evaluate/run-view.ts';
import { failureAt } from '../evaluate/failed-member.ts';
import type { RunIdentity } from '../publish/message.ts';
import { displayError, displayErrorText } from '../state/display-error.ts';
import { taskStatusFieldsOf, type TaskSlot } from './step-rows.ts';
import { describeFailedElement } from './failure-text.ts';

/** The number of failed handlers, the first few of them, and the first handler that is in progress. */
export interface HandlerTally {
  count: number;
  readonly few: TaskSlot[];
  active?: TaskSlot;
}

export function countHandler({ evaluation }: RunView, tally: HandlerTally, handler: TaskSlot): void {
  if (evaluation.states[handler.at] === 'Active') tally.active ??= handler;
  if (evaluation.states[handler.at] !== 'Failed') return;
  tally.count += 1;
  if (tally.few.length < limits.statusFailures) tally.few.push(handler);
}

/**
 * Lists the handlers that were called or may still be. Of those within maps or beyond the length of the list, it has
 * only the failed ones and the first that the run waits for.
 */
export function handlerRows(
  run: RunIdentity,
  view: RunDisplayView,
  { few, active }: HandlerTally,
): readonly HandlerStatus[] {
  const single = view.plan.steps.flatMap((step): readonly TaskSlot[] => {
    if (step.kind !== 'Task' || step.role === 'Member' || itemMapOf(view.plan, step) !== undefined) return [];
    const current = currentSlotOf(view.plan, view.state, step.index);
    return current === undefined || view.evaluation.states[current.at] === 'Skipped' ? [] : [{ step, ...current }];
  });
  const notable = active === undefined ? few : [active, ...few];
  const others = without(notable, single.slice(0, limits.statusSteps - notable.length));
  const listed = without(single, others).slice(0, limits.statusSteps - others.length);
  return [...listed, ...others].map((handler) => handlerRow(run, view, handler));
}

function without(handlers: readonly TaskSlot[], excluded: readonly TaskSlot[]): readonly TaskSlot[] {
  return handlers.filter(({ at }) => !excluded.some((each) => each.at === at));
}

/** The task of the first failed handler, and the number of others, such as `clean_up +1`. */
export function formatFailedHandlerColumn({ count, few: [first] }: HandlerTally): string | undefined {
  if (first === undefined) return undefined;
  return count === 1 ? first.step.task : `${first.step.task} +${count - 1}`;
}

/**
 * Names the failed and cancelled handlers in the message about a run's end. It includes only the type of an error,
 * because the message may contain what a user passed.
 */
export function describeFailedHandlers(
  handlers: readonly HandlerStatus[] = [],
  positionOf?: PositionOf,
): string | undefined {
  const [first, ...others] = handlers.filter(({ type, state }) => type !== undefined || state === 'Cancelled');
  if (first === undefined) return undefined;
  const handler = describeFailedElement({ path: first.path, task: first.task }, positionOf);
  if (first.type === undefined)
    return `${handler} was cancelled${others.length === 0 ? '' : ', and others did not finish'}`;
  return `${handler} failed with ${first.type}${others.length === 0 ? '' : ', and others failed'}`;
}

function handlerRow(run: RunIdentity, view: RunDisplayView, handler: TaskSlot): HandlerStatus {
  const { step, member, at } = handler;
  const { state, taskId } = taskStatusFieldsOf(run, view, handler);
  const row = {
    kind: step.role as Exclude<TaskStep['role'], 'Member'>,
    path: step.path,
    task: step.task,
    ...(step.map === -1 ? {} : { member }),
    state,
    ...(taskId === undefined ? {} : { taskId }),
  };
  if (view.evaluation.states[at] !== 'Failed') return row;
  const failure = failureAt(view, { step: step.index, member });
  return { ...row, type: displayError(failure).type, message: displayErrorText(failure, view) };
}
