// Evaluates a single task of a run, as part of the tree walk in `evaluate.ts`: derives its state from its state slot
// (its 8 bytes of stored state), and collects it if it is due.
import type { PlanStep, TaskStep } from '#core/runs/canvas/plan.ts';
import type { Readiness } from './readiness.ts';
import { countsFromDue } from './counts-from-due.ts';
import { routingClassOf } from './routing-class.ts';
import {
  addToSummary,
  newMemberSummary,
  settledState,
  type ElementState,
  type MemberSummary,
} from './element-state.ts';
import { countedState } from './failure-limit.ts';
import { dueTicks, readSlot, slotBytes, slotStateAt, slotStates, ticksAfter, ticksAt } from '../state/slots.ts';
import type { ExpandedMap } from '../state/expanded-map.ts';
import { maxChangesPerEvaluation, type EvaluationWalk } from './walk.ts';
import { clusterStartOf } from '../state/run-state.ts';

/** Whether a step is a regular task without condition and handlers. Most steps of a wide canvas are. */
export function isPlain(step: PlanStep): step is TaskStep {
  if (step.kind !== 'Task' || step.role !== 'Member' || step.when !== undefined) return false;
  return step.links.length === 0 && step.linkErrors.length === 0 && step.finally === undefined;
}

/** Returns the state of a task. Also adds it to the due tasks, or requests that it be scheduled for its time. */
export function visitTask(walk: EvaluationWalk, step: TaskStep, at: number, admission: Readiness): ElementState {
  const settled = settledState(walk.state.slots, at);
  if (settled !== undefined) return countedState(walk, step, settled);
  if (walk.abortedStep !== undefined) return stateAfterAbort(walk, at);
  const isWaiting = slotStateAt(walk.state.slots, at) === 'Waiting';
  return isWaiting ? visitWaiting(walk, step, at, admission) : visitScheduled(walk, step, at);
}

/** Within an element that aborted, a task that was never sent is skipped. One that is awaiting a retry is cancelled. */
function stateAfterAbort({ state }: EvaluationWalk, at: number): ElementState {
  return readSlot(state.slots, at).attempt === 0 ? 'Skipped' : 'Cancelled';
}

function visitWaiting(walk: EvaluationWalk, step: TaskStep, at: number, admission: Readiness): ElementState {
  if (admission === 'Barred') return 'Skipped';
  if (admission === 'Closed') return 'Waiting';
  if (walk.state.cancelled !== '' && step.role === 'Member') return 'Cancelled';
  const dueAt = firstDueTicks(walk, step, at);
  if (dueAt > walk.nowTicks || countsFromDue(step)) {
    const change = { at, to: 'Scheduled', dueTicks: Math.max(dueAt, walk.nowTicks) } as const;
    if (walk.changes.length < maxChangesPerEvaluation) walk.changes.push(change);
    return 'Active';
  }
  walk.due.add(routingClassOf(walk.alike, step, walk.state.slots, at), at);
  return 'Active';
}

/** `countdown` and `eta` apply to the first attempt in a round. Later attempts have waited already. */
function firstDueTicks(walk: EvaluationWalk, { countdownMs, etaMs }: TaskStep, at: number): number {
  if (countdownMs === undefined && etaMs === undefined) return 0;
  const { state } = walk;
  const hasBegun = (state.slots[at * slotBytes + 2] ?? 0) + (state.slots[at * slotBytes + 3] ?? 0) > 0;
  if (hasBegun) return 0;
  if (countdownMs !== undefined) return ticksAfter(walk, countdownMs);
  return etaMs === undefined ? 0 : dueTicks(clusterStartOf(state), etaMs);
}

function visitScheduled(walk: EvaluationWalk, step: TaskStep, at: number): ElementState {
  if (walk.state.cancelled !== '' && step.role === 'Member') return 'Cancelled';
  const due = ticksAt(walk.state.slots, at);
  // If the clock of Redis has jumped ahead, the stored time comes before the eta.
  const etaTicks = step.etaMs === undefined ? 0 : dueTicks(clusterStartOf(walk.state), step.etaMs);
  if (due > walk.nowTicks) walk.nextDueTicks = Math.min(walk.nextDueTicks ?? due, due);
  else if (etaTicks <= walk.nowTicks) walk.due.add(routingClassOf(walk.alike, step, walk.state.slots, at), at);
  else if (walk.changes.length < maxChangesPerEvaluation)
    walk.changes.push({ at, to: 'Scheduled', dueTicks: etaTicks });
  return 'Active';
}

/** Members of a map that have one state slot each, from slot `base` on. */
interface PlainMembers extends Pick<ExpandedMap, 'base' | 'count'> {
  readonly admission: Readiness;
}

/**
 * The fast path for members of a map that are plain tasks. Their state slots are adjacent, so 100,000 take one short
 * loop.
 */
export function visitPlainMembers(
  walk: EvaluationWalk,
  step: TaskStep,
  { base, count, admission }: PlainMembers,
): MemberSummary {
  const { states, due } = walk;
  const { slots } = walk.state;
  const summary = newMemberSummary();
  const routingClass = isDueImmediately(walk, step, admission) ? (walk.alike[step.index] ?? -1) : undefined;
  let last: ElementState = 'Succeeded';
  let streak = 0;
  for (let at = base; at < base + count; at += 1) {
    let state: ElementState = 'Active';
    if (routingClass !== undefined && slots[at * slotBytes] === slotStates.Waiting) due.add(routingClass, at);
    else state = visitTask(walk, step, at, admission);
    states[at] = state;
    if (state !== last) {
      addToSummary(summary, last, streak);
      last = state;
      streak = 0;
    }
    streak += 1;
  }
  addToSummary(summary, last, streak);
  return summary;
}

/** Whether every waiting member is due now, and all have the same routing class. */
function isDueImmediately({ state, abortedStep }: EvaluationWalk, step: TaskStep, admission: Readiness): boolean {
  if (admission !== 'Open' || state.cancelled !== '' || abortedStep !== undefined || countsFromDue(step)) return false;
  return step.countdownMs === undefined && step.etaMs === undefined && step.retry?.escalateTo === undefined;
}
