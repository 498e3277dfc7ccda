// Evaluates a run: walks its plan, and derives from its state slots (the stored state of each task) the state of every
// element and the tasks that are due. It changes no slot, but returns the changes for `decide.ts` to record.
import { routingRepresentativesOf } from '#core/runs/canvas/routing-representatives.ts';
import { membersOf, handlersOf, parallelMembersOf } from '#core/runs/canvas/members.ts';
import {
  stepAt,
  type ChainStep,
  type ChordStep,
  type GroupStep,
  type Plan,
  type PlanStep,
} from '#core/runs/canvas/plan.ts';
import { hasBegun } from '#core/runs/workflow/state/has-begun.ts';
import { isFailingCancel } from './ending.ts';
import {
  readinessAfter,
  readinessAfterAll,
  readinessInChain,
  readinessOfCallbacks,
  emptyState,
  type Readiness,
} from './readiness.ts';
import { DueTasks } from './due-tasks.ts';
import {
  addToSummary,
  endedState,
  failedAs,
  combinedState,
  isDone,
  isOver,
  mergeSummary,
  newMemberSummary,
  type ElementState,
  type MemberSummary,
} from './element-state.ts';
import type { Evaluation, EvaluationContext } from './evaluation.ts';
import {
  countedState,
  countFailures,
  exceedsInGroup,
  stateAsParent,
  stoppedState,
  visitAborted,
} from './failure-limit.ts';
import { hasAborted } from '../state/aborted.ts';
import type { StepMember } from '../state/expanded-map.ts';
import { isEngineFailure, readError } from '../state/failure.ts';
import { slotCount } from '../state/layout.ts';
import type { RunState } from '../state/run-state.ts';
import { hasEnded, slotStateAt } from '../state/slots.ts';
import { failureAt, reportedWithin } from './failed-member.ts';
import { visitMap } from './visit-map.ts';
import { isPlain, visitTask } from './visit-task.ts';
import { visitMembers, type MemberRow } from './visit-members.ts';
import { visitWait } from './visit-wait.ts';
import {
  maxChangesPerEvaluation,
  maxFetchesPerEvaluation,
  type MemberPosition,
  type EvaluationWalk,
  type VisitElement,
} from './walk.ts';

const outsideMaps: MemberPosition = { offset: 0, member: 0, stride: 1 };

/**
 * A step is due when its dependencies are done, and skipped when one has failed. A composite ends only when all its
 * members have ended, so that its errback is called only once, and when no member can still act.
 */
export function evaluate(plan: Plan, state: RunState, context: EvaluationContext): Evaluation {
  const count = slotCount(plan, state.maps);
  const walk: EvaluationWalk = {
    ...context,

    plan,
    state,
    alike: routingRepresentativesOf(plan),
    due: new DueTasks(),
    changes: [],
    toExpand: [],
    runAgain: [],
    fetch: [],
    states: context.blocks?.statesOf(count) ?? new Array<ElementState>(count),
    nextDueTicks: undefined,
    openHandlers: 0,
    abortedStep: undefined,
    stopping: 0,
  };
  const rootEnded = isOver(visit(walk, 0, outsideMaps, 'Open'));
  const handlersEnded = rootEnded && walk.openHandlers === 0;
  let finished = handlersEnded;
  for (const step of plan.finally) {
    finished = isOver(visit(walk, step, outsideMaps, handlersEnded ? 'Open' : 'Closed')) && finished;
  }
  const stage = finished ? 'Ended' : rootEnded ? 'Finalizing' : 'Running';
  const { states, due, changes, toExpand, runAgain, fetch, nextDueTicks } = walk;
  const found = { states, due, changes, toExpand, runAgain, fetch, nextDueTicks };
  return walk.stopping === 0 ? { ...found, stage } : { ...found, stage, isStopping: true };
}

function visit(walk: EvaluationWalk, index: number, spot: MemberPosition, admission: Readiness): ElementState {
  const step = stepAt(walk.plan, index);
  const at = index + spot.offset;
  if (isPlain(step)) return (walk.states[at] = visitTask(walk, step, at, admission));
  const { openHandlers } = walk;
  let state = countedState(walk, step, visitAdmitted(walk, step, spot, admission));
  walk.states[at] = state;
  if (step.finally !== undefined)
    state = visitFinally(walk, step, { spot, state, hasOpenHandlers: walk.openHandlers > openHandlers, visit });
  if (step.role !== 'Member' && step.role !== 'Finally' && !isOver(state)) walk.openHandlers += 1;
  if (step.links.length + step.linkErrors.length > 0) visitHandlers(walk, step, spot, state);
  return state;
}

/** Handlers run even within an element that aborted, as they do after a cancel. */
function visitHandlers(walk: EvaluationWalk, step: PlanStep, spot: MemberPosition, state: ElementState): void {
  const { abortedStep } = walk;
  walk.abortedStep = undefined;
  for (const link of step.links) visit(walk, link, spot, readinessOfCallbacks(state));
  if (step.linkErrors.length > 0) {
    const ofErrbacks = readinessOfErrbacks(walk, { step: step.index, member: spot.member }, state);
    for (const errback of step.linkErrors) visit(walk, errback, spot, ofErrbacks);
  }
  walk.abortedStep = abortedStep;
}

/**
 * Visits an element, taking its condition into account. An element that ended before it started has that state in its
 * own state slot. For any other, the condition is evaluated when the element may start.
 */
function visitAdmitted(walk: EvaluationWalk, step: PlanStep, spot: MemberPosition, admission: Readiness): ElementState {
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
  return applyOnFailure(step, stoppedState(walk, step, spot, visitElement(walk, step, spot, admission)));
}

function applyOnFailure(step: PlanStep, state: ElementState): ElementState {
  return state === 'Failed' ? failedAs(step) : state;
}

/**
 * Evaluates an element's condition. If it is not true, the element's state slot has to change. Until that is recorded
 * nothing that follows begins, because it may read this slot. A condition that was true is not evaluated again.
 */
function isAdmitted(walk: EvaluationWalk, step: PlanStep, spot: MemberPosition): boolean {
  const at = step.index + spot.offset;
  if (walk.state.cancelled !== '' || walk.abortedStep !== undefined || walk.state.admitted.has(at)) return true;
  if (walk.changes.length >= maxChangesPerEvaluation || walk.fetch.length >= maxFetchesPerEvaluation) return false;
  const conditionResult = walk.judge(step, spot.member, walk.states);
  if (conditionResult === 'Holds') walk.state.admitted.add(at);
  else if (conditionResult === 'Fails') walk.changes.push({ at, to: 'PassedOver' });
  else if ('runAgain' in conditionResult) walk.runAgain.push(conditionResult.runAgain);
  else if ('fetch' in conditionResult) walk.fetch.push(conditionResult.fetch);
  else walk.changes.push({ at, to: failedAs(step), error: conditionResult.error });
  return conditionResult === 'Holds';
}

/**
 * Marks the contents of an element that ended before it started as skipped, handlers included. None of them ever runs.
 */
function skipAll(walk: EvaluationWalk, step: PlanStep, spot: MemberPosition): void {
  if (step.kind !== 'Map') for (const index of membersOf(step)) skipSubtree(walk, index, spot);
}

function skipSubtree(walk: EvaluationWalk, index: number, spot: MemberPosition): void {
  const step = stepAt(walk.plan, index);
  walk.states[index + spot.offset] = 'Skipped';
  skipAll(walk, step, spot);
  for (const handler of handlersOf(step)) skipSubtree(walk, handler, spot);
}

function visitElement(walk: EvaluationWalk, step: PlanStep, spot: MemberPosition, admission: Readiness): ElementState {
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
    case 'Wait':
      return visitWait(walk, step, spot, admission);
    case 'LoopTest':
      throw new RangeError(`${step.path}: a loop evaluates its test itself`);
  }
}

function visitChain(walk: EvaluationWalk, step: ChainStep, spot: MemberPosition, admission: Readiness): ElementState {
  const verdict = visitListed(walk, step, spot, admission).firstNotDone;
  return verdict === undefined ? emptyState(admission) : begunState(verdict, walk, step, spot);
}

/** A chain is active once its first member is done, whatever the next member waits for. */
function begunState(
  verdict: ElementState,
  walk: EvaluationWalk,
  { members }: ChainStep,
  { offset }: MemberPosition,
): ElementState {
  const [first = 0] = members;
  return verdict === 'Waiting' && isDone(walk.states[first + offset] ?? 'Waiting') ? 'Active' : verdict;
}

/** The state of a group, or of the header of a chord. */
function visitGroup(
  walk: EvaluationWalk,
  step: GroupStep | ChordStep,
  spot: MemberPosition,
  admission: Readiness,
): ElementState {
  const { order } = step;
  const summary =
    order === undefined
      ? visitListed(walk, step, spot, admission)
      : countFailures(walk, order, spot, visitGraph(walk, order, spot, admission));
  return exceedsInGroup(walk, step, spot, summary) ? 'Active' : (combinedState(summary) ?? emptyState(admission));
}

function visitChord(walk: EvaluationWalk, step: ChordStep, spot: MemberPosition, admission: Readiness): ElementState {
  const header = visitGroup(walk, step, spot, admission);
  const body = visit(walk, step.body, spot, readinessAfter(header));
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
function visitGraph(
  walk: EvaluationWalk,
  order: readonly number[],
  spot: MemberPosition,
  admission: Readiness,
): MemberSummary {
  const summary = newMemberSummary();
  const stateOf = (parent: number): ElementState => stateAsParent(walk, parent, spot);
  for (const member of order) {
    const { dependsOn } = stepAt(walk.plan, member);
    const own =
      dependsOn === undefined || admission === 'Barred' ? admission : readinessAfterAll(dependsOn.map(stateOf));
    addToSummary(summary, visit(walk, member, spot, own === 'Open' ? admission : own));
  }
  return summary;
}

/** Visits the members of a chain, or those of a group or header in which none depends on another. */
function visitListed(
  walk: EvaluationWalk,
  step: ChainStep | GroupStep | ChordStep,
  spot: MemberPosition,
  admission: Readiness,
): MemberSummary {
  const isChain = step.kind === 'Chain';
  const members = isChain ? step.members : parallelMembersOf(step);
  const row: MemberRow = {
    isChain,
    slotOf: (member) => (members[member] ?? 0) + spot.offset,
    evaluateRange: (within, { first, end, admission: ofRange }) => {
      const summary = newMemberSummary();
      for (let at = first; at < end; at += 1)
        addToSummary(
          summary,
          visit(within, members[at] ?? 0, spot, isChain ? readinessInChain(ofRange, summary) : ofRange),
        );
      const hasLimit = !isChain && step.maxFailures !== undefined;
      return hasLimit ? countFailures(within, members.slice(first, end), spot, summary) : summary;
    },
  };
  const all = { first: 0, end: members.length, admission, permits: Infinity };
  // Where the state slots of the last member end is not known, so it belongs to no block.
  const last = members.length - 1;
  if (last < 1) return row.evaluateRange(walk, all);
  const summary = visitMembers(walk, row, { ...all, end: last });
  const ofLast = isChain ? readinessInChain(admission, summary) : admission;
  mergeSummary(summary, row.evaluateRange(walk, { ...all, first: last, admission: ofLast }));
  return summary;
}

/**
 * Decides whether the errbacks (`linkError`) of an element run. For a canvas that a Celery client sent, it can follow
 * Celery's narrower rules. Errbacks run for elements that failed or were cancelled, never for those skipped because
 * another one failed.
 */
function readinessOfErrbacks(walk: EvaluationWalk, element: StepMember, state: ElementState): Readiness {
  if (state !== 'Failed' && state !== 'Continued' && state !== 'Cancelled') return isOver(state) ? 'Barred' : 'Closed';
  return walk.plan.sent?.asCelery !== true || celeryCallsErrbacks(walk, element, state) ? 'Open' : 'Barred';
}

/**
 * Celery calls no errback of a task that raised `Ignore`, was revoked or expired. But a revoked or expired member does
 * fail its chord, and Celery then calls the errbacks of the chord's body (celery/backends/base.py, 5.7.0). Celery has
 * no deadline for a run, so an exceeded deadline counts as an ordinary failure.
 */
function celeryCallsErrbacks(
  { plan, state, states }: EvaluationWalk,
  element: StepMember,
  elementState: ElementState,
): boolean {
  const view = { plan, state, evaluation: { states } };
  const failed = reportedWithin(view, element);
  if (failed === undefined) return false;
  if (stepAt(plan, element.step).kind !== 'Task') return true;
  if (elementState === 'Cancelled') return isFailingCancel(state.cancelled);
  const failure = failureAt(view, failed);
  return !isEngineFailure(failure) || readError(failure.exc).type !== 'Expired';
}

interface FinallyVisit {
  readonly spot: MemberPosition;
  /** The state of the element itself. */
  readonly state: ElementState;
  /** Whether callbacks or errbacks within the element have not ended. They come first, as they do for the whole run. */
  readonly hasOpenHandlers: boolean;
  readonly visit: VisitElement;
}

/**
 * Evaluates the `finally` tasks of an element. Returns the state of the element as the steps around it see it: it is
 * active until its `finally` tasks have ended. Their own failures change nothing. They run even within an element that
 * aborted, as they do after a cancel.
 */
function visitFinally(walk: EvaluationWalk, step: PlanStep, found: FinallyVisit): ElementState {
  const { abortedStep } = walk;
  const { spot, state, visit } = found;
  const readiness = readinessOfFinally(walk, step, found);
  walk.abortedStep = undefined;
  const states = (step.finally ?? []).map((task) => visit(walk, task, spot, readiness));
  walk.abortedStep = abortedStep;
  return isOver(state) && !states.every(isOver) ? 'Active' : state;
}

/** An element that never began has nothing to clean up. */
function readinessOfFinally(
  walk: EvaluationWalk,
  { index }: PlanStep,
  { spot, state, hasOpenHandlers }: FinallyVisit,
): Readiness {
  if (state === 'Skipped' || state === 'PassedOver') return 'Barred';
  if (state === 'Cancelled' && !hasBegun(walk.plan, walk.state, index, spot.member)) return 'Barred';
  return isOver(state) && !hasOpenHandlers ? 'Open' : 'Closed';
}
