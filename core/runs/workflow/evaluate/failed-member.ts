// Finds the task that caused a chain, group, chord or map to fail, and reads its error. Errbacks and status report that
// error as the element's own.
import { nullText, stringifyJson } from '#core/base/json-text.ts';
import { valueStoreHint } from '#core/base/payload-limits.ts';
import { maxFailuresOf } from '#core/runs/canvas/counted-members.ts';
import { stepAt, type PlanStep, isLoop } from '#core/runs/canvas/plan.ts';
import { currentMembersAt } from '#core/runs/workflow/state/passes.ts';
import type { Evaluation } from './evaluation.ts';
import type { RunView } from './run-view.ts';
import { decodeFailure, engineFailure, isEngineFailure, readError, type Failure } from '../state/failure.ts';
import { hasAborted } from '../state/aborted.ts';
import { slotOf } from '../state/layout.ts';
import { hasEnded, slotStateAt, ticksAt } from '../state/slots.ts';
import type { StepMember } from '../state/expanded-map.ts';

/** A run in which the states of the element, and of everything within it, are known. */
interface EndedView extends Pick<RunView, 'plan' | 'state'> {
  readonly evaluation: Pick<Evaluation, 'states'>;
}

/** `Reported`: failed, and not merely because it left no result. */
type SoughtState = 'Failed' | 'Reported' | 'Cancelled';

/**
 * Returns the first task within an element that failed, in the order of the spec, or else the first that was cancelled.
 * Returns the element itself if it aborted, or ended before any of its tasks began.
 */
export function failedWithin(view: EndedView, element: StepMember): StepMember {
  return firstIn(view, element, 'Failed') ?? firstIn(view, element, 'Cancelled') ?? element;
}

/**
 * Like `failedWithin`, but ignores tasks that left no result, which Celery does not see as failures. Returns undefined
 * if there are no others.
 */
export function reportedWithin(view: EndedView, element: StepMember): StepMember | undefined {
  return firstIn(view, element, 'Reported') ?? firstIn(view, element, 'Cancelled');
}

/**
 * For an element that failed with `TooManyFailures`, returns the step within it that failed earliest, because later
 * ones may have failed only from being stopped. Returns any other element itself.
 */
export function causeOfAbort(view: EndedView, element: StepMember): StepMember {
  const { plan, state } = view;
  if (readError(failureAt(view, element).exc).type !== 'TooManyFailures') return element;
  const endOf = ({ step, member }: StepMember): number => ticksAt(state.slots, slotOf(plan, state.maps, step, member));
  const { count, at } = currentMembersAt(plan, state, element);
  let earliest: StepMember | undefined;
  for (let nth = 0; nth < count; nth += 1) {
    const failed = firstOf(view, at(nth), 'Failed');
    if (failed !== undefined && (earliest === undefined || endOf(failed) < endOf(earliest))) earliest = failed;
  }
  return earliest === undefined ? element : causeOfAbort(view, earliest);
}

/**
 * Searches an element that is known to have failed. Whether it is `Continued` does not matter here, because that
 * concerns only what follows it.
 */
function firstIn(view: EndedView, at: StepMember, wanted: SoughtState): StepMember | undefined {
  const { plan, state, evaluation } = view;
  const slot = slotOf(plan, state.maps, at.step, at.member);
  const step = stepAt(plan, at.step);
  const endedItself = step.kind === 'Task' || hasEnded(slotStateAt(state.slots, slot));
  if (!endedItself) return firstWithin(view, step, { member: at.member, wanted });
  const isCancelled = evaluation.states[slot] === 'Cancelled';
  if (isCancelled !== (wanted === 'Cancelled')) return undefined;
  return wanted === 'Reported' && leftNoResult(failureAt(view, at)) ? undefined : at;
}

function leftNoResult(failure: Failure): boolean {
  return isEngineFailure(failure) && readError(failure.exc).type === 'NoResult';
}

/** Like `firstIn`, for a member of an element that failed. A `Continued` member is not the reason for that failure. */
function firstOf(view: EndedView, at: StepMember, wanted: SoughtState): StepMember | undefined {
  const { plan, state, evaluation } = view;
  const memberState = evaluation.states[slotOf(plan, state.maps, at.step, at.member)] ?? 'Waiting';
  if (memberState !== 'Failed' && !(wanted === 'Cancelled' && memberState === 'Cancelled')) return undefined;
  return firstIn(view, at, wanted);
}

interface SearchTarget {
  readonly member: number;
  readonly wanted: SoughtState;
}

function firstWithin(view: EndedView, step: PlanStep, { member, wanted }: SearchTarget): StepMember | undefined {
  const { count, at } = currentMembersAt(view.plan, view.state, { step: step.index, member });
  for (let nth = 0; nth < count; nth += 1) {
    const found = firstOf(view, at(nth), wanted);
    if (found !== undefined) return found;
  }
  return undefined;
}

/** Returns the failure of a task. A task that was cancelled before it was sent has a TaskRevokedError. */
export function failureAt({ plan, state }: Pick<RunView, 'plan' | 'state'>, { step, member }: StepMember): Failure {
  const slot = slotOf(plan, state.maps, step, member);
  const retained = state.kept.get(slot);
  if (retained !== undefined && slotStateAt(state.slots, slot) !== 'Succeeded') return decodeFailure(retained);
  const element = stepAt(plan, step);
  // The original failure can be missing, because a checkpoint does not store it.
  if (element.kind !== 'Task' && hasAborted(state.slots, slot)) return genericAbortFailure(element);
  return {
    exc: stringifyJson({ exc_type: 'TaskRevokedError', exc_message: ['cancelled'], exc_module: 'celery.exceptions' }),
    traceback: nullText,
  };
}

function genericAbortFailure(element: PlanStep): Failure {
  if (isLoop(element))
    return engineFailure(
      element.loop.kind === 'Repeat' ? 'TooManyRepeats' : 'ConditionFailed',
      `${element.path}: the loop failed, and Redis has lost the details`,
    );
  return maxFailuresOf(element) === undefined
    ? engineFailure(
        'ResultTooLarge',
        `${element.path}: its results are too large to pass to a later step; ${valueStoreHint}`,
      )
    : engineFailure('TooManyFailures', `${element.path}: more of its members failed than maxFailures allows`);
}
