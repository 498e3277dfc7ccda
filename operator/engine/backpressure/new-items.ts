// Keeps a fast stage of a map from filling Redis with results that wait for a slow one: while too many wait, the map
// starts new items only as fast as the slow stage takes them.
import { limits } from '#core/base/limits.ts';
import {
  enclosingMapsOf,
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

/** The results that due tasks of a map's later stages will get. */
interface Waiting {
  length: number;
  count: number;
  /** The queue of the stage for which the most wait, and their length. */
  slowest: { readonly queue: string; readonly length: number };
}

/**
 * Lowers the counts of the classes that start items. Each waiting result beyond the bound takes the place of one
 * message of the first stage. Stopping that stage altogether would leave the slow one idle until it has restarted.
 *
 * Returns how many items are withheld, by the queue of the slow stage, so that its pools scale for them.
 */
export function withholdNewItems(
  view: RunView,
  classes: ReadonlyMap<number, DueClass>,
  publishCapacityOf: (queue: string) => number,
): ReadonlyMap<string, number> {
  const withheld = new Map<string, number>();
  const starting = [...classes.values()].filter(({ step }) => step.input.from === 'Item');
  if (starting.length === 0 || classes.size === 1 || view.plan.sent !== undefined) return withheld;
  const waitingByMap = waitingResultsOf(view, classes);
  for (const first of starting) {
    const waiting = waitingByMap.get(mapStartedBy(first.step));
    if (waiting === undefined || waiting.length <= limits.waitingResultBytes) continue;
    const excess = Math.ceil(waiting.count * (1 - limits.waitingResultBytes / waiting.length));
    const allowed = Math.min(first.count, Math.max(0, publishCapacityOf(first.route.queue) - excess));
    withheld.set(waiting.slowest.queue, (withheld.get(waiting.slowest.queue) ?? 0) + first.count - allowed);
    first.count = allowed;
  }
  return withheld;
}

/** The map whose item a task gets. -1 if it gets none. */
function mapStartedBy({ input }: TaskStep): number {
  return input.from === 'Item' ? input.map : -1;
}

/** By the step of the map. */
function waitingResultsOf(view: RunView, classes: ReadonlyMap<number, DueClass>): ReadonlyMap<number, Waiting> {
  const { plan, state, evaluation } = view;
  const alike = routingRepresentativesOf(plan);
  const lengths = evaluation.due.inputLengths((slot, routingClass) => {
    if (!mayGetResults(plan, stepAt(plan, stepOfRoutingClass(alike, routingClass).step))) return 0;
    const { step, member } = stepMemberOfSlot(state.maps, slot);
    return inputLengthOf(view, stepAt(plan, step).input, member);
  });
  const byMap = new Map<number, Waiting>();
  for (const [routingClass, { step, route }] of classes) {
    const length = lengths.get(routingClass) ?? 0;
    for (const { index } of length === 0 ? [] : enclosingMapsOf(plan, step)) {
      if (index === mapStartedBy(step)) continue;
      const waiting = byMap.getOrInsert(index, { length: 0, count: 0, slowest: { queue: '', length: 0 } });
      waiting.length += length;
      waiting.count += evaluation.due.counts().get(routingClass) ?? 0;
      if (length > waiting.slowest.length) waiting.slowest = { queue: route.queue, length };
    }
  }
  return byMap;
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
