// Aggregates the state slots (the stored state of each task) of a run into the task counts and the lists of failures,
// handlers and steps that a Workflow's status shows.
import { defined } from '#core/base/defined.ts';
import { isLongerThan } from '#core/base/utf8-length.ts';
import { limits } from '#core/base/limits.ts';
import { continuationOf } from '#core/runs/canvas/continuation.ts';
import { stepAt, type PlanStep, itemMapOf, type Plan } from '#core/runs/canvas/plan.ts';
import { positionOrPath, positionsInPlan } from '#core/runs/canvas/step-position.ts';
import { neutralizeReferences } from '#core/celery/values/large-value.ts';
import { positionsOf } from '#core/runs/workflow/state/map-instance.ts';
import { forEachCurrentSlotOf } from '#core/runs/workflow/state/passes.ts';
import { resultFieldsOf, type ResultFields } from '#core/resources/workflow/exact-result.ts';
import type { HandlerStatus, NotStopped, StepFailure, StepStatus } from '#core/resources/workflow/workflow-status.ts';
import type { RunView, RunDisplayView } from '../evaluate/run-view.ts';
import { isDone, isOver, type ElementState } from '../evaluate/element-state.ts';
import { readError } from '../state/failure.ts';
import { failedWithin, failureAt } from '../evaluate/failed-member.ts';
import { hasAborted, isCancelledOrAborted } from '../state/aborted.ts';
import { forEachSlotOf, slotOf, forEachTaskSlot } from '../state/layout.ts';
import { displayedTaskIdOf, type RunIdentity } from '../publish/message.ts';
import type { Reports } from '../decide/observation.ts';
import { isInFlight, readSlot, slotStateAt } from '../state/slots.ts';
import { itemAndPassOf } from './signal-rows.ts';
import { nameOf, stateOfAll, stepRowsOf, type TaskSlot } from './step-rows.ts';
import { formatFailedHandlerColumn, handlerRows, countHandler, type HandlerTally } from './handler-rows.ts';
import { displayError } from '../state/display-error.ts';
import { expectedTasks } from './expected-tasks.ts';
import { firstItemOf, itemPathOf } from './item-path.ts';
import { isUnavailable } from '../values/value-failure.ts';
import { itemsOfMember, valueOf } from '../values/value.ts';

/** The size of a summary is limited, whatever the size of the run. */
export interface Summary {
  readonly done: number;
  readonly total: number;
  readonly running: number;
  readonly failed: number;
  readonly held: number;
  /** What is active, by name or task: the first one, and the number of others. */
  readonly step?: string;
  readonly steps: readonly StepStatus[];
  readonly failures: readonly StepFailure[];
  readonly notStopped: readonly NotStopped[];
  readonly handlers: readonly HandlerStatus[];
  /** The task of the first handler that failed, and the number of others. */
  readonly failedHandler?: string;
  readonly succeeded: number;
  readonly passedOver: number;
  /** A sentence about the tasks that ended their chain early. */
  readonly endedChains?: string;
  /** For a failed run: the failure that made it fail. */
  readonly why?: StepFailure;
  /** For a cancelled run: one of the first tasks that the cancel ended, preferably one that was running. */
  readonly stopped?: StepFailure;
}

/** What one scan of all state slots finds. */
interface Tally {
  done: number;
  total: number;
  running: number;
  failed: number;
  succeeded: number;
  passedOver: number;
  readonly active: Set<string>;
  readonly failures: FailedSlot[];
  /** Elements that aborted. They do not count as tasks. */
  readonly aborted: FailedSlot[];
  readonly cancelled: TaskSlot[];
}

/** A task, or a composite that failed before any of its tasks began. Such a composite counts like a task. */
interface FailedSlot extends Omit<TaskSlot, 'step'> {
  readonly step: PlanStep;
}

const ended: ReadonlySet<ElementState> = new Set(['Succeeded', 'PassedOver', 'Continued', 'Failed']);

function tallyOf(view: RunView, handlerTally: HandlerTally): Tally {
  const { plan, state } = view;
  const none = { done: 0, total: 0, running: 0, failed: 0, succeeded: 0, passedOver: 0 };
  const tally: Tally = { ...none, active: new Set(), failures: [], aborted: [], cancelled: [] };
  const countTask = (step: TaskSlot['step'], member: number, at: number): void =>
    count(tally, view, { step, member, at });
  for (const task of plan.steps) {
    if (task.kind !== 'Task') continue;
    // A handler that failed in an earlier pass still counts, because it may have left something behind.
    if (task.role === 'Member') forEachCurrentSlotOf(plan, state, task, countTask);
    else
      forEachSlotOf(plan, state.maps, task, (step, member, at) =>
        countHandler(view, handlerTally, { step, member, at }),
      );
  }
  for (const step of plan.steps)
    if (step.kind !== 'Task' && step.role === 'Member') countFailedItself(tally, view, step);
  tally.total += expectedTasks(view);
  // After a success, even steps that never ran are done, such as the rest of a chain that was allowed to fail.
  if (view.evaluation.states[0] === 'Succeeded') tally.done = tally.total;
  return tally;
}

/**
 * Returns only the counts of the summary. They need no retained texts, except that a cancelled task counts as done only
 * if it has one.
 */
export function countTasks(view: RunView): Pick<Summary, 'done' | 'total' | 'running' | 'failed'> {
  const { done, total, running, failed } = tallyOf(view, { count: 0, few: [] });
  return { done, total, running, failed };
}

export function summarise(run: RunIdentity, view: RunDisplayView, reports: Reports): Summary {
  const { evaluation } = view;
  const handlerTally: HandlerTally = { count: 0, few: [] };
  const tally = tallyOf(view, handlerTally);
  const why = whyItFailed(view);
  const stopped = tally.cancelled.map((each) => failureRow(run, view, each));
  const active = tally.active.size > 0 ? tally.active : openWaitsOf(view);
  const [first] = active;
  const others = active.size - 1;
  return {
    done: tally.done,
    total: tally.total,
    running: tally.running,
    failed: tally.failed,
    succeeded: tally.succeeded,
    passedOver: tally.passedOver,
    held: evaluation.due.size,
    ...(first === undefined ? {} : { step: others === 0 ? first : `${first} +${others}` }),
    steps: stepRowsOf(run, view, reports),
    failures: [...tally.aborted, ...tally.failures]
      .slice(0, limits.statusFailures)
      .map((each) => failureRow(run, view, each)),
    notStopped: tally.cancelled
      .filter((each) => isUnstoppable(view, each))
      .map((each) => taskFieldsOf(run, view, each)),
    handlers: handlerRows(run, view, handlerTally),
    ...defined({ failedHandler: formatFailedHandlerColumn(handlerTally), endedChains: describeEndedChains(view) }),
    ...(why === undefined ? {} : { why: failureRow(run, view, why) }),
    ...firstStopped(stopped),
  };
}

/** The waits that are open, by name or else by signal. They are what a run does while none of its tasks is active. */
function openWaitsOf(view: RunView): ReadonlySet<string> {
  const waits = view.plan.steps.filter((step) => step.kind === 'Wait');
  return new Set(waits.filter((step) => stateOfAll(view, step) === 'Active').map(({ name, signal }) => name ?? signal));
}

function count(tally: Tally, view: RunView, task: TaskSlot): void {
  const { state, evaluation } = view;
  const taskState = evaluation.states[task.at] ?? 'Waiting';
  tally.total += 1;
  if (ended.has(taskState)) tally.done += 1;
  if (taskState === 'Succeeded') tally.succeeded += 1;
  if (taskState === 'PassedOver') tally.passedOver += 1;
  if (taskState === 'Cancelled') countCancelled(tally, view, task);
  if (taskState === 'Active') {
    tally.active.add(callName(task.step));
    if (isInFlight(slotStateAt(state.slots, task.at))) tally.running += 1;
  }
  if (taskState === 'Failed' || taskState === 'Continued') {
    tally.failed += 1;
    addUpToLimit(tally.failures, task);
  }
}

function callName({ name, task }: TaskSlot['step']): string {
  return name ?? task;
}

/** Counts a cancelled task as done only if it was in progress. The others never began, and have no retained text. */
function countCancelled(tally: Tally, { plan, state }: RunView, task: TaskSlot): void {
  if (state.kept.get(task.at) === undefined) return;
  tally.done += 1;
  // If the engine did not cancel this task, somebody revoked it, and that is why the run ended.
  const wasCancelledByEngine = isCancelledOrAborted(plan, state, { step: task.step.index, member: task.member });
  addUpToLimit(wasCancelledByEngine ? tally.cancelled : tally.failures, task);
}

/** Counts a composite that failed itself: its condition could not be evaluated, or it is a map that got no list. */
function countFailedItself(tally: Tally, { plan, state }: RunView, composite: PlanStep): void {
  forEachCurrentSlotOf(plan, state, composite, (step, member, at) => {
    const own = slotStateAt(state.slots, at);
    if (own !== 'Failed' && own !== 'Continued') return;
    if (hasAborted(state.slots, at)) {
      addUpToLimit(tally.aborted, { step, member, at });
      return;
    }
    tally.total += 1;
    tally.done += 1;
    tally.failed += 1;
    addUpToLimit(tally.failures, { step, member, at });
  });
}

/**
 * Returns what made the root fail. Undefined while the run is in progress, and if a cancel ended it before anything
 * failed.
 */
function whyItFailed(view: RunView): FailedSlot | undefined {
  const { plan, state, evaluation } = view;
  const root = evaluation.states[0] ?? 'Waiting';
  if (root !== 'Failed' && !(root === 'Cancelled' && state.cancelled === '')) return undefined;
  const { step, member } = failedWithin(view, { step: 0, member: 0 });
  return { step: stepAt(plan, step), member, at: slotOf(plan, state.maps, step, member) };
}

function addUpToLimit<T>(list: T[], task: T): void {
  if (list.length < limits.statusFailures) list.push(task);
}

/**
 * Prefers a task that was running. The type of one that was waiting is `Cancelled`: the operator withdrew its message.
 */
function firstStopped(stopped: readonly StepFailure[]): Pick<Summary, 'stopped'> {
  const first = stopped.find(({ type }) => type !== 'Cancelled') ?? stopped[0];
  return first === undefined ? {} : { stopped: first };
}

function countOrNone(members: () => number): number {
  try {
    return members();
  } catch (error) {
    if (!isUnavailable(error)) throw error;
    return 0;
  }
}

function failureRow(run: RunIdentity, view: RunDisplayView, { step, member, at }: FailedSlot): StepFailure {
  const stepMember = { step: step.index, member };
  return {
    ...(step.kind === 'Task' ? taskFieldsOf(run, view, { step, member, at }) : elementFieldsOf({ step, member })),
    ...(step.kind === 'Task' ? attemptOf(view, at) : {}),
    ...(step.map === -1 ? {} : itemsAt(view, step, member)),
    ...displayError(failureAt(view, stepMember), view),
  };
}

function attemptOf({ state }: RunView, at: number): Pick<StepFailure, 'attempt'> {
  const { attempt } = readSlot(state.slots, at);
  return attempt === 0 ? {} : { attempt };
}

/** Returns the item of a map's member, or its items. The last chunk of a list may be shorter than the others. */
export function itemsAt(
  view: RunView,
  step: PlanStep,
  member: number,
): Pick<StepFailure, 'item' | 'items' | 'itemPath' | 'pass'> {
  const { plan, state } = view;
  const positions = positionsOf(plan, state.maps, { step: step.index, member });
  const ofLoop = defined({ pass: itemAndPassOf(plan, { step: step.index, positions }).pass });
  const map = itemMapOf(plan, step);
  if (map === undefined) return ofLoop;
  const item = firstItemOf(view, map, member);
  const fields = { item, ...ofLoop, ...itemPathOf(view, { step: step.index, member }) };
  if (map.chunk === undefined) return fields;
  return { ...fields, items: countOrNone(() => itemsOfMember(plan, state, map, member)) || map.chunk };
}

function isUnstoppable(view: RunView, { step, member }: TaskSlot): boolean {
  return readError(failureAt(view, { step: step.index, member }).exc).type === 'Unstoppable';
}

function taskFieldsOf(run: RunIdentity, { plan, state }: RunView, { step, member, at }: TaskSlot): NotStopped {
  const taskId = displayedTaskIdOf(run, plan, { step: step.index, member }, readSlot(state.slots, at));
  return { ...elementFieldsOf({ step, member }), task: step.task, taskId };
}

function elementFieldsOf({ step, member }: Pick<FailedSlot, 'step' | 'member'>) {
  return { step: step.index, path: step.path, ...nameOf(step), ...(step.map === -1 ? {} : { member }) };
}

/**
 * Returns the final result for status, as JSON that the API server accepts. Undefined if it is too large or not
 * available.
 */
export function resultForStatus({ plan, state, evaluation }: RunView): ResultFields | undefined {
  const root = evaluation.states[0] ?? 'Waiting';
  if (!isOver(root) || !isDone(root)) return undefined;
  try {
    const text = neutralizeReferences(valueOf(plan, state, { step: 0, member: 0 }));
    return isLongerThan(text, limits.shownResultBytes) ? undefined : resultFieldsOf(text);
  } catch (error) {
    if (isUnavailable(error) || error instanceof SyntaxError) return undefined;
    throw error;
  }
}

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
