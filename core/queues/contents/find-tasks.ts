// Finds one page of the tasks of a run that match a selector, for the data API's list of WorkflowTasks. Can list failed
// tasks first.
import { distanceFromCurrentPass } from '#core/runs/workflow/state/passes.ts';
import { memberAndPassOf } from '#core/runs/workflow/status/item-path.ts';
import type { TaskStep } from '#core/runs/canvas/plan.ts';
import { displayState, type TaskSlot } from '#core/runs/workflow/status/step-rows.ts';
import type { RunIdentity } from '#core/runs/workflow/publish/message.ts';
import type { RunView } from '#core/runs/workflow/evaluate/run-view.ts';
import { mapInstanceAt, mapInstancesOf, memberAt, positionsOf } from '#core/runs/workflow/state/map-instance.ts';
import { memberOffset } from '#core/runs/workflow/state/expanded-map.ts';
import { slotStateAt } from '#core/runs/workflow/state/slots.ts';
import { isSelected, type Requirement } from './selector.ts';
import { workflowTaskName } from './workflow-task-name.ts';

/** A run whose tasks are shown. */
export interface ShownRun {
  readonly namespace: string;
  /** The name of the Workflow. */
  readonly workflow: string;
  readonly identity: RunIdentity;
  readonly view: RunView;
}

/** The task after which the next page starts. `pass` is 1 in the second scan of the run, after the failed tasks. */
export interface TaskCursor {
  readonly pass: number;
  readonly step: number;
  readonly member: number;
}

export interface TaskSearch {
  /** Selector requirements on the labels and fields of tasks. */
  readonly wanted: readonly Requirement[];
  /** Whether failed tasks come before all others. Otherwise tasks come in the order of the spec. */
  readonly failedFirst: boolean;
  readonly limit: number;
  readonly after: TaskCursor | undefined;
}

export interface FoundTasks {
  readonly tasks: readonly TaskSlot[];
  /** The last task of a full page. Undefined if the run has no further tasks. */
  readonly last?: TaskCursor;
}

const failedStates: ReadonlySet<string> = new Set(['Failed', 'Lost', 'Continued']);

/** Finds a page of the tasks of a run. A map has no tasks until it has been expanded. */
export function findTasks(run: ShownRun, { wanted, failedFirst, limit, after }: TaskSearch): FoundTasks {
  const tasks: TaskSlot[] = [];
  const passes = failedFirst ? [0, 1] : [0];
  const isListed = isOfListedPass(run.view, wanted);
  for (const pass of passes.slice(after?.pass ?? 0)) {
    const isOfPass = (state: string): boolean => !failedFirst || failedStates.has(state) === (pass === 0);
    for (const slot of slotsAfter(run.view, pass, after)) {
      const state = stateOf(run.view, slot);
      if (!isOfPass(state) || !isListed(slot) || !matchesSelector(run, slot, { state, wanted })) continue;
      tasks.push(slot);
      if (tasks.length >= limit) return { tasks, last: { pass, step: slot.step.index, member: slot.member } };
    }
  }
  return { tasks };
}

/** Of a loop, only the latest pass is listed, unless the selector names a pass or a task. */
function isOfListedPass({ plan, state }: RunView, wanted: readonly Requirement[]): (slot: TaskSlot) => boolean {
  const listsAll = plan.hasLoops !== true || wanted.some(({ key }) => key === 'pass' || key === 'metadata.name');
  return ({ step, member }) => listsAll || distanceFromCurrentPass(plan, state, { step: step.index, member }) === 0;
}

function stateOf({ state, evaluation }: RunView, { at }: TaskSlot): string {
  return displayState(evaluation.states[at] ?? 'Waiting', slotStateAt(state.slots, at));
}

const isOnState = ({ key }: Requirement): boolean => key === 'state';

function matchesSelector(
  run: ShownRun,
  slot: TaskSlot,
  { state, wanted }: { readonly state: string; readonly wanted: readonly Requirement[] },
): boolean {
  if (wanted.length === 0) return true;
  // Checks the state first, so that most tasks of a large run are rejected before their name is built.
  const byState = wanted.filter(isOnState);
  const others = wanted.filter((each) => !isOnState(each));
  return (
    isSelected({ state }, byState) && (others.length === 0 || isSelected(selectableFieldsOf(run, slot, state), others))
  );
}

/** The labels and fields by which tasks are selected. */
function selectableFieldsOf(
  { workflow, namespace, view }: ShownRun,
  { step, member }: TaskSlot,
  state: string,
): Readonly<Record<string, string>> {
  return {
    workflow,
    state,
    task: step.task,
    path: step.path,
    ...(step.name === undefined ? {} : { name: step.name }),
    ...Object.fromEntries(
      Object.entries(memberAndPassOf(view, { step: step.index, member })).map(([key, nth]) => [key, String(nth)]),
    ),
    'metadata.name': workflowTaskName(
      workflow,
      step,
      positionsOf(view.plan, view.state.maps, { step: step.index, member }),
    ),
    'metadata.namespace': namespace,
  };
}

function* slotsAfter(view: RunView, pass: number, last: TaskCursor | undefined): Generator<TaskSlot> {
  const after = last?.pass === pass ? last : { step: 0, member: -1 };
  for (let index = after.step; index < view.plan.steps.length; index += 1) {
    const step = view.plan.steps[index];
    if (step?.kind !== 'Task') continue;
    const member = index === after.step ? after.member : -1;
    if (step.map !== -1) yield* membersAfter(view, step, member);
    else if (member === -1) yield { step, member: 0, at: index };
  }
}

/**
 * Yields the members of a step within maps, in the order of their items, starting after `last`. Pass -1 for all of
 * them.
 */
function* membersAfter({ plan, state }: RunView, step: TaskStep, last: number): Generator<TaskSlot> {
  const all = mapInstancesOf(plan, state.maps, step.map);
  const ofLast = last === -1 ? undefined : mapInstanceAt(plan, state.maps, { step: step.map, member: last });
  const from = all.findIndex(({ slot }) => slot === ofLast?.slot);
  for (const begun of all.slice(Math.max(0, from))) {
    const first = begun.slot === ofLast?.slot ? Math.floor(last / begun.stride) + 1 : 0;
    for (let nth = first; nth < begun.count; nth += 1) {
      const member = memberAt(begun, nth);
      // The later passes of a loop have state slots, but may never run.
      if (distanceFromCurrentPass(plan, state, { step: step.index, member }) > 0) break;
      yield { step, member, at: step.index + memberOffset(step.map, begun, nth) };
    }
  }
}
