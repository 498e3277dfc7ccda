// Keeps a fast stage of a map from filling Redis with results that wait for a slow one: while too many wait, the
// earlier stages start items only as fast as the slow stage takes them.
import { limits } from '#core/base/limits.ts';
import {
  enclosingMapsOf,
  itemMapOf,
  listInputOf,
  stepAt,
  type Plan,
  type PlanStep,
  type StepInput,
  type TaskStep,
} from '#core/runs/canvas/plan.ts';
import { inputSteps } from '#core/runs/canvas/read-values.ts';
import { routingRepresentativesOf } from '#core/runs/canvas/routing-representatives.ts';
import { stepOfRoutingClass } from '#core/runs/workflow/evaluate/routing-class.ts';
import type { RunView } from '#core/runs/workflow/evaluate/run-view.ts';
import { stepMemberOfSlot, type StepMember } from '#core/runs/workflow/state/expanded-map.ts';
import { slotOf } from '#core/runs/workflow/state/layout.ts';
import { mapInstanceAt } from '#core/runs/workflow/state/map-instance.ts';
import { currentMembersAt } from '#core/runs/workflow/state/passes.ts';
import { retainedLengthOf } from '#core/runs/workflow/state/unfetched-texts.ts';
import { mapAt } from '#core/runs/workflow/values/value.ts';
import type { Route } from '../ports/route.ts';

/** Due tasks of one routing class. */
export interface DueClass {
  /** The first step of the class. */
  readonly step: TaskStep;
  readonly route: Route;
  readonly priority: number;
  /** How many of them may be published, as far as backpressure permits. */
  count: number;
}

/** The results that the due tasks of one stage of a map will get. */
interface Waiting extends DueClass {
  readonly length: number;
}

/**
 * Lowers the counts of the stages after which too many results wait. Each result beyond the bound takes the place of
 * one message of such a stage. Stopping it altogether would leave the slow one idle until it has restarted.
 *
 * Returns how many items are withheld, by the queue of the slow stage, so that its pools scale for them.
 */
export function withholdNewItems(
  view: RunView,
  classes: ReadonlyMap<number, DueClass>,
  publishCapacityOf: (queue: string) => number,
): Map<string, number> {
  const { plan } = view;
  const withheld = new Map<string, number>();
  const stages = [...classes.values()].filter(({ step }) => step.role === 'Member' && itemMapOf(plan, step));
  if (stages.length === 0 || classes.size === 1 || plan.sent !== undefined) return withheld;
  const allWaiting = waitingResultsOf(view, classes);
  if (sumOf(allWaiting, 'length') <= limits.waitingResultBytes) return withheld;
  // The members of a group have the same input, and so are withheld for the same items.
  const countsByInput = new Map<string, number>();
  for (const stage of stages) {
    const waiting = allWaiting.filter(({ step }) => isLaterStage(plan, step, stage.step));
    const length = sumOf(waiting, 'length');
    if (length <= limits.waitingResultBytes) continue;
    const excess = Math.ceil(sumOf(waiting, 'count') * (1 - limits.waitingResultBytes / length));
    const allowed = Math.min(stage.count, Math.max(0, publishCapacityOf(stage.route.queue) - excess));
    const { queue } = waiting.reduce((most, each) => (each.length > most.length ? each : most)).route;
    const input = JSON.stringify([queue, stage.step.input]);
    const counted = countsByInput.get(input) ?? 0;
    const added = Math.max(0, stage.count - allowed - counted);
    countsByInput.set(input, counted + added);
    withheld.set(queue, (withheld.get(queue) ?? 0) + added);
    stage.count = allowed;
  }
  return withheld;
}

function sumOf(waiting: readonly Waiting[], field: 'length' | 'count'): number {
  return waiting.reduce((sum, each) => sum + each[field], 0);
}

/** Whether an item gets to `later` after `step`. This order has no cycle, so the last stage is never withheld. */
function isLaterStage(plan: Plan, later: TaskStep, step: TaskStep): boolean {
  const map = mapStartedBy(step);
  if (map !== mapStartedBy(later) && enclosingMapsOf(plan, later).some(({ index }) => index === map)) return true;
  if (later.index <= step.index) return false;
  // Steps are in pre-order, so this finds the innermost element that contains both.
  let branch: PlanStep = later;
  while (branch.parent > step.index) branch = stepAt(plan, branch.parent);
  const common = plan.steps[branch.parent];
  if (common === undefined || itemMapOf(plan, common) === undefined) return false;
  return common.kind === 'Chain' || (common.kind === 'Chord' && common.body === branch.index);
}

/** The map whose item a task gets. -1 if it gets none. */
function mapStartedBy({ input }: TaskStep): number {
  return input.from === 'Item' ? input.map : -1;
}

function waitingResultsOf(view: RunView, classes: ReadonlyMap<number, DueClass>): readonly Waiting[] {
  const { plan, state, evaluation } = view;
  const alike = routingRepresentativesOf(plan);
  const lengths = evaluation.due.inputLengths((slot, routingClass) => {
    if (!mayGetResults(plan, stepAt(plan, stepOfRoutingClass(alike, routingClass).step))) return 0;
    const { step, member } = stepMemberOfSlot(state.maps, slot);
    return inputLengthOf(view, stepAt(plan, step).input, member);
  });
  return [...classes].flatMap(([routingClass, dueClass]) => {
    const length = lengths.get(routingClass) ?? 0;
    return length === 0 ? [] : { ...dueClass, length, count: evaluation.due.counts().get(routingClass) ?? 0 };
  });
}

/** Whether the input of a step can come from an earlier stage of a map. */
function mayGetResults(plan: Plan, { map, input }: PlanStep): boolean {
  return map !== -1 && (input.from !== 'Item' || stepAt(plan, input.map).map !== -1);
}

/** An item counts as an equal share of its list. */
function inputLengthOf(view: RunView, input: StepInput, member: number): number {
  const { plan, state } = view;
  if (input.from !== 'Item')
    return inputSteps(plan, input).reduce((sum, step) => sum + valueLengthOf(view, { step, member }), 0);
  const map = mapAt(plan, input.map);
  if (map.map === -1 || map.over.from !== 'Input') return 0;
  const items = mapInstanceAt(plan, state.maps, { step: map.index, member })?.count ?? 1;
  return inputLengthOf(view, listInputOf(map), member) / items;
}

/** A value from outside all maps exists only once, and counts as 0. A map's list is estimated from its last member. */
function valueLengthOf(view: RunView, at: StepMember): number {
  const { plan, state } = view;
  const step = stepAt(plan, at.step);
  if (step.map === -1) return 0;
  if (step.kind === 'Task') return retainedLengthOf(state.kept.get(slotOf(plan, state.maps, at.step, at.member)));
  if (step.kind === 'Group')
    return step.members.reduce((sum, each) => sum + valueLengthOf(view, { ...at, step: each }), 0);
  const members = currentMembersAt(plan, state, at);
  if (members.count === 0) return 0;
  return valueLengthOf(view, members.at(members.count - 1)) * (step.kind === 'Map' ? members.count : 1);
}
