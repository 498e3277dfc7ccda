// Evaluates a run: walks its plan, and derives from the stored state slots the state of every element and the tasks
// that are due. It changes no slot, but returns the changes for `decide.ts` to record.
import { alikeOf } from '#core/canvas/alike.ts';
import { membersOf } from '#core/canvas/members.ts';
import { stepAt, type ChainStep, type ChordStep, type GroupStep, type Plan, type PlanStep } from '#core/canvas/plan.ts';
import { admissionAfter, admissionAfterAll, admissionOfLink, emptyState, type Admission } from './admission.ts';
import { DueTasks } from './due-tasks.ts';
import {
  addToSummary,
  endedState,
  failedAs,
  combinedState,
  isDone,
  isOver,
  newMemberSummary,
  type ElementState,
  type MemberSummary,
} from './element-state.ts';
import { admissionOfErrbacks } from './errback-admission.ts';
import type { Evaluation, EvaluationContext } from './evaluation.ts';
import { countedState, exceedsInGroup, stateAsParent, stoppedState, visitAborted } from './failure-bound.ts';
import { hasAborted } from '../state/given-up.ts';
import { slotCount } from '../state/layout.ts';
import type { RunState } from '../state/run-state.ts';
import { hasEnded, slotStateAt } from '../state/slots.ts';
import { visitMap } from './visit-map.ts';
import { isPlain, visitTask } from './visit-task.ts';
import { holdMap, visitRow, type Row } from './visit-row.ts';
import { maxChangesPerEvaluation, maxFetchesPerEvaluation, type Spot, type Walk } from './walk.ts';

const literal: Spot = { offset: 0, member: 0, stride: 1 };

/**
 * A step is due when its dependencies are done, and skipped when one has failed. A composite ends only when all its
 * members have ended, so that its errback is called only once, and when no member can still act.
 */
export function evaluate(plan: Plan, state: RunState, context: EvaluationContext): Evaluation {
  const count = slotCount(plan, state.maps);
  const walk: Walk = {
    ...context,
    ...{ plan, state, alike: alikeOf(plan), due: new DueTasks(), changes: [], toExpand: [], runAgain: [], fetch: [] },
    states: context.blocks?.statesOf(count) ?? new Array<ElementState>(count),
    nextDueTicks: undefined,
    openHandlers: 0,
    givenUp: undefined,
    stopping: 0,
  };
  const rootEnded = isOver(visit(walk, 0, literal, 'Open'));
  const handlersEnded = rootEnded && walk.openHandlers === 0;
  let finished = handlersEnded;
  for (const step of plan.finally) {
    finished = isOver(visit(walk, step, literal, handlersEnded ? 'Open' : 'Closed')) && finished;
  }
  const stage = finished ? 'Ended' : rootEnded ? 'Finalizing' : 'Running';
  const { states, due, changes, toExpand, runAgain, fetch, nextDueTicks } = walk;
  const found = { states, due: due.slots, dueCounts: due.counts(), changes, toExpand, runAgain, fetch, nextDueTicks };
  return walk.stopping === 0 ? { ...found, stage } : { ...found, stage, isStopping: true };
}

function visit(walk: Walk, index: number, spot: Spot, admission: Admission): ElementState {
  const step = stepAt(walk.plan, index);
  const at = index + spot.offset;
  if (isPlain(step)) return (walk.states[at] = visitTask(walk, step, at, admission));
  const state = countedState(walk, step, visitAdmitted(walk, step, spot, admission));
  walk.states[at] = state;
  if (step.role !== 'Member' && step.role !== 'Finally' && !isOver(state)) walk.openHandlers += 1;
  if (step.links.length + step.linkErrors.length > 0) visitHandlers(walk, step, spot, state);
  return state;
}

/** Handlers run even within an element that aborted, as they do after a cancel. */
function visitHandlers(walk: Walk, step: PlanStep, spot: Spot, state: ElementState): void {
  const { givenUp } = walk;
  walk.givenUp = undefined;
  for (const link of step.links) visit(walk, link, spot, admissionOfLink(state));
  if (step.linkErrors.length > 0) {
    const ofErrbacks = admissionOfErrbacks(walk, { step: step.index, member: spot.member }, state);
    for (const errback of step.linkErrors) visit(walk, errback, spot, ofErrbacks);
  }
  walk.givenUp = givenUp;
}

/**
 * Visits an element, taking its condition into account. An element that ended before it started has that state in its
 * own slot. For any other, the condition is evaluated when the element may start.
 */
function visitAdmitted(walk: Walk, step: PlanStep, spot: Spot, admission: Admission): ElementState {
  const at = step.index + spot.offset;
  const own = slotStateAt(walk.state.slots, at);
  if (step.kind === 'Task') {
    if (own !== 'Waiting') return visitTask(walk, step, at, admission);
  } else if (hasEnded(own)) {
    if (hasAborted(walk.state.slots, at)) return visitAborted(walk, step, () => visitElement(walk, step, spot, 'Open'));
    skipAll(walk, step, spot);
    return endedState(own);
  }
  if (admission === 'Open' && step.when !== undefined && !isAdmitted(walk, step, spot)) return 'Active';
  return failureTaken(step, stoppedState(walk, step, spot, visitElement(walk, step, spot, admission)));
}

function failureTaken(step: PlanStep, state: ElementState): ElementState {
  return state === 'Failed' ? failedAs(step) : state;
}

/**
 * Evaluates an element's condition. If it is not true, the element's slot has to change. Until that is recorded nothing
 * that follows begins, because it may read this slot. A condition that was true is not evaluated again.
 */
function isAdmitted(walk: Walk, step: PlanStep, spot: Spot): boolean {
  const at = step.index + spot.offset;
  if (walk.state.cancelled !== '' || walk.givenUp !== undefined || walk.state.admitted.has(at)) return true;
  if (walk.changes.length >= maxChangesPerEvaluation || walk.fetch.length >= maxFetchesPerEvaluation) return false;
  const judgement = walk.judge(step, spot.member, walk.states);
  if (judgement === 'Holds') walk.state.admitted.add(at);
  else if (judgement === 'Fails') walk.changes.push({ at, to: 'PassedOver' });
  else if ('runAgain' in judgement) walk.runAgain.push(judgement.runAgain);
  else if ('fetch' in judgement) walk.fetch.push(judgement.fetch);
  else walk.changes.push({ at, to: failedAs(step), error: judgement.error });
  return judgement === 'Holds';
}

/**
 * Marks the contents of an element that ended before it started as skipped, handlers included. None of them ever runs.
 */
function skipAll(walk: Walk, step: PlanStep, spot: Spot): void {
  if (step.kind !== 'Map') for (const index of membersOf(step)) skipWhole(walk, index, spot);
}

function skipWhole(walk: Walk, index: number, spot: Spot): void {
  const step = stepAt(walk.plan, index);
  walk.states[index + spot.offset] = 'Skipped';
  skipAll(walk, step, spot);
  for (const handler of [...step.links, ...step.linkErrors]) skipWhole(walk, handler, spot);
}

function visitElement(walk: Walk, step: PlanStep, spot: Spot, admission: Admission): ElementState {
  switch (step.kind) {
    case 'Task':
      return visitTask(walk, step, step.index + spot.offset, admission);
    case 'Chain':
      return visitChain(walk, step, spot, admission);
    case 'Group':
      return visitGroup(walk, step, spot, admission);
    case 'Chord':
      return visitChord(walk, step, spot, admission);
    case 'Map':
      return visitMap(walk, step, { spot, admission, visit });
  }
}

function visitChain(walk: Walk, step: ChainStep, spot: Spot, admission: Admission): ElementState {
  let next = admission;
  let verdict: ElementState | undefined;
  for (const member of step.members) {
    const state = visit(walk, member, spot, next);
    if (isDone(state)) continue;
    next = next === 'Barred' || isOver(state) ? 'Barred' : 'Closed';
    verdict ??= state;
  }
  return verdict === undefined ? emptyState(admission) : begunState(verdict, walk, step, spot);
}

/** A chain is active once its first member is done, whatever the next member waits for. */
function begunState(verdict: ElementState, walk: Walk, { members }: ChainStep, { offset }: Spot): ElementState {
  const [first = 0] = members;
  return verdict === 'Waiting' && isDone(walk.states[first + offset] ?? 'Waiting') ? 'Active' : verdict;
}

/** The state of a group, or of the header of a chord. */
function visitGroup(walk: Walk, step: GroupStep | ChordStep, spot: Spot, admission: Admission): ElementState {
  const state = visitSideBySide(walk, step, spot, admission) ?? emptyState(admission);
  return exceedsInGroup(walk, step, spot) ? 'Active' : state;
}

function visitChord(walk: Walk, step: ChordStep, spot: Spot, admission: Admission): ElementState {
  const header = visitGroup(walk, step, spot, admission);
  const body = visit(walk, step.body, spot, admissionAfter(header));
  return isDone(header) ? (body === 'Waiting' ? 'Active' : bodyState(body)) : header;
}

/**
 * The state of a chord whose header is done. The chord has the body's value, so it succeeds even if the body was passed
 * over, or failed with `onFailure: Continue`.
 */
function bodyState(body: ElementState): ElementState {
  return isDone(body) ? 'Succeeded' : body;
}

/**
 * Visits members that depend on each other. `order` is topological, so the states of a member's dependencies are known
 * when it is visited.
 */
function visitGraph(walk: Walk, order: readonly number[], spot: Spot, admission: Admission): MemberSummary {
  const summary = newMemberSummary();
  const stateOf = (parent: number): ElementState => stateAsParent(walk, parent, spot);
  for (const member of order) {
    const { dependsOn } = stepAt(walk.plan, member);
    const own =
      dependsOn === undefined || admission === 'Barred' ? admission : admissionAfterAll(dependsOn.map(stateOf));
    addToSummary(summary, visit(walk, member, spot, own === 'Open' ? admission : own));
  }
  return summary;
}

function visitSideBySide(
  walk: Walk,
  step: GroupStep | ChordStep,
  spot: Spot,
  admission: Admission,
): ElementState | undefined {
  if (step.order !== undefined) return combinedState(visitGraph(walk, step.order, spot, admission));
  const members = step.kind === 'Group' ? step.members : step.header;
  const row: Row = {
    count: members.length,
    slotOf: (member) => (members[member] ?? 0) + spot.offset,
    evaluateRange: (within, first, end) => {
      const summary = newMemberSummary();
      for (let at = first; at < end; at += 1) addToSummary(summary, visit(within, members[at] ?? 0, spot, admission));
      return summary;
    },
  };
  const isWide = walk.blocks !== undefined && members.length > walk.blocks.members;
  const fold =
    isWide && !holdMap(walk.plan, members) ? visitRow(walk, row, admission) : row.evaluateRange(walk, 0, row.count, Infinity);
  return combinedState(fold);
}
