// Enforces `maxFailures` while a run is evaluated: detects a group, chord or map with too many failed members, and
// derives the states within an element that has aborted.
import { defined } from '#core/base/defined.ts';
import { membersOf } from '#core/runs/canvas/members.ts';
import { stepAt, type ChordStep, type GroupStep, type MapStep, type PlanStep } from '#core/runs/canvas/plan.ts';
import { allowedFailures, countsItems } from '#core/resources/workflow/max-failures.ts';
import { groupingOf } from '../state/item-groups.ts';
import { slotStateAt } from '../state/slots.ts';
import { failedAs, isOver, type ElementState, type MemberSummary } from './element-state.ts';
import type { FailureExcess } from './evaluation.ts';
import type { MemberPosition, EvaluationWalk } from './walk.ts';

type StepWithMaxFailures = GroupStep | ChordStep | MapStep;

/**
 * Whether more members of a group or header have failed than allowed. The element must then abort. Until that is
 * recorded it counts as active, so that nothing after it starts.
 */
export function exceedsInGroup(
  walk: EvaluationWalk,
  step: GroupStep | ChordStep,
  spot: MemberPosition,
  { continued, members }: MemberSummary,
): boolean {
  return step.maxFailures !== undefined && exceeds(walk, step, spot, { failed: continued, members });
}

/**
 * Returns the summary of these members of a group, with `continued` as `maxFailures` counts it: without members that
 * have their own `onFailure`, and with those whose `finally` still runs.
 */
export function countFailures(
  { plan, states }: EvaluationWalk,
  members: readonly number[],
  { offset }: MemberPosition,
  summary: MemberSummary,
): MemberSummary {
  const hasFailed = (index: number): boolean =>
    states[index + offset] === 'Continued' && stepAt(plan, index).isCounted === true;
  return { ...summary, continued: members.filter(hasFailed).length };
}

/** Like `exceedsInGroup`, for a map. */
export function exceedsInMap(
  walk: EvaluationWalk,
  step: MapStep,
  spot: MemberPosition,
  { continued, members }: MemberSummary,
): boolean {
  if (stepAt(walk.plan, step.each).isCounted !== true) return false;
  const items = continued > 0 && countsItems(step.maxFailures) ? countItems(walk, step, spot, continued) : undefined;
  return exceeds(walk, step, spot, { failed: continued, members, ...defined({ items }) });
}

/** Counts the items of a map, and those of its failed members. Without groups, every member has a full chunk. */
function countItems(
  { state }: EvaluationWalk,
  step: MapStep,
  { offset }: MemberPosition,
  failedMembers: number,
): FailureExcess['items'] {
  const { chunk = 1 } = step;
  const expanded = state.maps.get(step.index + offset);
  if (expanded === undefined) return undefined;
  const items = { failed: failedMembers * chunk, all: expanded.count * chunk };
  for (const { nth, lacking } of groupingOf(step, expanded)?.shortMembers ?? []) {
    items.all -= lacking;
    if (slotStateAt(state.slots, expanded.base + nth * expanded.width) === 'Continued') items.failed -= lacking;
  }
  return items;
}

function exceeds(
  walk: EvaluationWalk,
  { index, maxFailures = Infinity }: StepWithMaxFailures,
  { offset, member }: MemberPosition,
  counts: Pick<FailureExcess, 'failed' | 'members' | 'items'>,
): boolean {
  const { failed, all } = counts.items ?? { failed: counts.failed, all: counts.members };
  if (failed <= allowedFailures(maxFailures, all)) return false;
  walk.changes.push({ at: index + offset, to: 'GivenUp', excess: { step: index, member, ...counts } });
  return true;
}

/** Visits the members of an element that aborted. It fails once none of them can act any more. */
export function visitAborted(walk: EvaluationWalk, step: PlanStep, visitMembers: () => ElementState): ElementState {
  const outer = walk.abortedStep;
  walk.abortedStep = step.index;
  const hasStopped = isOver(visitMembers());
  walk.abortedStep = outer;
  if (hasStopped) return failedAs(step);
  walk.stopping += 1;
  return 'Active';
}

/** The failure of a member that counts towards `maxFailures` is no longer tolerated once its element has aborted. */
export function countedState({ abortedStep }: EvaluationWalk, step: PlanStep, state: ElementState): ElementState {
  return abortedStep === step.parent && state === 'Continued' && step.isCounted === true ? 'Failed' : state;
}

/** The state of a member as its dependents see it. They may have started while its failure was still tolerated. */
export function stateAsParent(
  { plan, states }: EvaluationWalk,
  index: number,
  { offset }: MemberPosition,
): ElementState {
  const state = states[index + offset] ?? 'Waiting';
  const step = stepAt(plan, index);
  if (step.finally?.some((task) => !isOver(states[task + offset] ?? 'Waiting')) === true) return 'Active';
  return state === 'Failed' && step.isCounted === true ? 'Continued' : state;
}

/**
 * Within an element that aborted, a chain or group that was left half done is cancelled. Its errbacks then run, unlike
 * those of a member that never began.
 */
export function stoppedState(
  walk: EvaluationWalk,
  step: PlanStep,
  { offset }: MemberPosition,
  state: ElementState,
): ElementState {
  if (walk.abortedStep === undefined || state !== 'Skipped' || step.kind === 'Map') return state;
  return membersOf(step).some((index) => walk.states[index + offset] !== 'Skipped') ? 'Cancelled' : state;
}

/** Like `stoppedState`, from the summary of a map's members. */
export function stoppedMapState(
  { abortedStep }: EvaluationWalk,
  { skipped, members }: MemberSummary,
  state: ElementState,
): ElementState {
  return abortedStep !== undefined && state === 'Skipped' && skipped < members ? 'Cancelled' : state;
}
