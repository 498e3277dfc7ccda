// Builds `status.steps` of a Workflow: one row for each task outside maps and one for each map, whatever its size, with
// its state and progress.
import { limits } from '#core/base/limits.ts';
import {
  stepAt,
  type MapStep,
  type PlanStep,
  type TaskStep,
  type Plan,
  itemMapOf,
  testOf,
} from '#core/runs/canvas/plan.ts';
import type { StepStatus } from '#core/resources/workflow/workflow-status.ts';
import { literalItems } from '#core/runs/workflow/state/items.ts';
import { currentSlotOf, currentPassOf, forEachCurrentSlotOf } from '#core/runs/workflow/state/passes.ts';
import { slotStateAt } from '#core/runs/workflow/state/slots.ts';
import type { RunView } from '../evaluate/run-view.ts';
import {
  addToSummary,
  combinedState,
  isOver,
  newMemberSummary,
  type ElementState,
  type MemberSummary,
} from '../evaluate/element-state.ts';
import { displayedTaskIdOf, type RunIdentity } from '../publish/message.ts';
import type { Report, Reports } from '../decide/observation.ts';
import { readSlot, type SlotState } from '../state/slots.ts';

/** One member of a task step, and its state slot. */
export interface TaskSlot {
  readonly step: TaskStep;
  readonly member: number;
  readonly at: number;
}

const listingRank: Record<ElementState, number> = {
  Failed: 0,
  Continued: 0,
  Active: 1,
  Cancelled: 2,
  Waiting: 3,
  Succeeded: 4,
  PassedOver: 5,
  Skipped: 6,
};

/**
 * If there are too many rows, failed steps are chosen first, then active ones, then the rest. The list itself is in the
 * order of the spec.
 */
export function stepRowsOf(run: RunIdentity, view: RunView, reports: Reports): readonly StepStatus[] {
  const { plan, state, evaluation } = view;
  const listed = plan.steps.filter((step) => isListed(plan, step));
  const rank = ({ index, map }: PlanStep): number =>
    listingRank[evaluation.states[map === -1 ? index : rowSlotOf({ plan, state }, index)] ?? 'Waiting'];
  const chosen = listed.length <= limits.statusSteps ? listed : [...listed].sort((a, b) => rank(a) - rank(b));
  return chosen
    .slice(0, limits.statusSteps)
    .sort((a, b) => a.index - b.index)
    .map((step) => rowOf(run, view, step, reports));
}

function isListed(plan: Plan, step: PlanStep): boolean {
  const { kind, role } = step;
  if (role !== 'Member') return false;
  if (kind === 'Map' && step.loop === undefined) return true;
  return (kind === 'Task' || kind === 'Wait' || kind === 'Map') && itemMapOf(plan, step) === undefined;
}

/** The state slot of the step that a row shows. A step in a map, or in a loop that has not begun, has an unused one. */
export function rowSlotOf({ plan, state }: Pick<RunView, 'plan' | 'state'>, id: number): number {
  return itemMapOf(plan, stepAt(plan, id)) === undefined ? (currentSlotOf(plan, state, id)?.at ?? id) : id;
}

function rowOf(run: RunIdentity, view: RunView, step: PlanStep, reports: Reports): StepStatus {
  if (step.kind === 'Task') return taskRow(run, view, step, reports);
  if (step.kind === 'Map' && step.loop === undefined) return mapRow(view, step);
  const state = stateOfAll(view, step);
  const row = { id: step.index, path: step.path, ...nameOf(step), state: displayState(state, 'Running') };
  if (step.kind === 'Wait')
    return { ...row, signal: step.signal, ...(state === 'Active' ? { state: 'WaitingForSignal' } : {}) };
  return step.kind === 'Map' ? { ...row, ...passesOf(view, step, state) } : row;
}

function passesOf(view: RunView, loop: MapStep, state: ElementState): Partial<StepStatus> {
  const { slots, maps } = view.state;
  const maxPasses = literalItems(loop).count;
  const expanded = maps.get(rowSlotOf(view, loop.index));
  if (expanded === undefined) return { maxPasses };
  const isPaused = state === 'Active' && slotStateAt(slots, rowSlotOf(view, testOf(loop))) === 'Scheduled';
  return { pass: currentPassOf(slots, expanded) + 1, maxPasses, ...(isPaused ? { state: 'Scheduled' } : {}) };
}

function taskRow(run: RunIdentity, view: RunView, step: TaskStep, reports: Reports): StepStatus {
  const current = currentSlotOf(view.plan, view.state, step.index);
  const report = current && reports.get(current.at);
  const row: StepStatus = {
    id: step.index,
    path: step.path,
    ...nameOf(step),
    task: step.task,
    ...(current === undefined
      ? { state: stateOfAll(view, step) }
      : taskStatusFieldsOf(run, view, { step, ...current })),
  };
  return report?.attempt !== (row.attempt ?? 0) || row.state !== 'Running'
    ? row
    : { ...row, ...reportFieldsOf(report) };
}

/** The name from the spec, if it has one. */
export function nameOf({ name }: PlanStep): { readonly name?: string } {
  return name === undefined ? {} : { name };
}

function reportFieldsOf({ state, done, total }: Report): Pick<StepStatus, 'report' | 'progress'> {
  const progress = done === undefined ? undefined : total === undefined ? String(done) : `${done}/${total}`;
  return { report: state, ...(progress === undefined ? {} : { progress }) };
}

/**
 * The row of an inner map covers all instances of that step. Its progress counts the members of those that are
 * expanded.
 */
function mapRow(view: RunView, map: MapStep): StepStatus {
  const { plan, state, evaluation } = view;
  const each = stepAt(plan, map.each);
  const row = {
    id: map.index,
    path: map.path,
    ...nameOf(map),
    ...(each.kind === 'Task' ? { task: each.task } : {}),
    state: displayState(stateOfAll(view, map), 'Running'),
  };
  let instances = 0;
  forEachCurrentSlotOf(plan, state, map, (_step, _member, at) => (instances += Number(state.maps.has(at))));
  if (instances === 0) return row;
  let ended = 0;
  let waiting = 0;
  let count = 0;
  let failed = 0;
  let cancelled = 0;
  forEachCurrentSlotOf(plan, state, each, (_step, _member, at) => {
    const memberState = evaluation.states[at] ?? 'Waiting';
    count += 1;
    if (memberState === 'Waiting') waiting += 1;
    else if (isOver(memberState) && memberState !== 'Skipped') ended += 1;
    if (memberState === 'Failed' || memberState === 'Continued') failed += 1;
    else if (memberState === 'Cancelled') cancelled += 1;
  });
  const badEnds = { ...(failed === 0 ? {} : { failed }), ...(cancelled === 0 ? {} : { cancelled }) };
  return { ...row, progress: `${ended}/${count}`, ...badEnds, ...heldBackOf(map, waiting) };
}

/**
 * Returns the combined state of all members of a step. A step without any is waiting until the enclosing map has ended.
 */
export function stateOfAll(view: RunView, step: PlanStep): ElementState {
  const { plan, state, evaluation } = view;
  if (step.map === -1) return evaluation.states[step.index] ?? 'Waiting';
  const summary = newMemberSummary();
  forEachCurrentSlotOf(plan, state, step, (_step, _member, at) =>
    addToSummary(summary, evaluation.states[at] ?? 'Waiting'),
  );
  if (summary.members > 0 && itemMapOf(plan, step) === undefined)
    return evaluation.states[rowSlotOf(view, step.index)] ?? 'Waiting';
  if (summary.members > 0) return stateOfItems(summary);
  return isOver(stateOfAll(view, stepAt(plan, step.map))) ? 'Skipped' : 'Waiting';
}

/** A step that has run for some items is not skipped. */
function stateOfItems(summary: MemberSummary): ElementState {
  const state = combinedState(summary) ?? 'Succeeded';
  return state === 'Skipped' && summary.skipped < summary.members ? 'Succeeded' : state;
}

/** The members of an expanded map can be waiting only because of its `maxParallel`. */
function heldBackOf({ maxParallel }: MapStep, waiting: number): Pick<StepStatus, 'heldBack'> {
  return maxParallel === undefined || waiting === 0 ? {} : { heldBack: waiting };
}

/** Returns the displayed state of one member of a task, and the id of its latest attempt. */
export function taskStatusFieldsOf(
  run: RunIdentity,
  { plan, state, evaluation }: RunView,
  { step, member, at }: TaskSlot,
): Pick<StepStatus, 'state' | 'attempt' | 'taskId'> {
  const slot = readSlot(state.slots, at);
  const wasSent = slot.state !== 'PassedOver' && (slot.state !== 'Waiting' || slot.attempt > 0);
  return {
    state: displayState(evaluation.states[at] ?? 'Waiting', slot.state),
    ...(slot.attempt > 0 ? { attempt: slot.attempt } : {}),
    ...(wasSent ? { taskId: displayedTaskIdOf(run, plan, { step: step.index, member }, slot) } : {}),
  };
}

/** Translates an internal state to the name that `status.steps` uses. */
export function displayState(state: ElementState, slot: SlotState): string {
  if (state !== 'Active') return slot === 'Lost' ? 'Lost' : state;
  if (slot === 'Waiting') return 'Held';
  return slot === 'Published' ? 'Queued' : slot;
}
