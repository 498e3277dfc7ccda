// Evaluates the `finally` tasks of an element, as part of the tree walk in `evaluate.ts`.

import type { PlanStep } from '#core/canvas/plan.ts';
import { hasBegun } from '#core/workflow/state/has-begun.ts';
import { type ElementState, isOver } from './element-state.ts';
import type { Readiness } from './readiness.ts';
import type { MemberPosition, VisitElement, EvaluationWalk } from './walk.ts';

interface FinallyVisit {
  readonly spot: MemberPosition;
  /** The state of the element itself. */
  readonly state: ElementState;
  /** Whether callbacks or errbacks within the element have not ended. They come first, as they do for the whole run. */
  readonly hasOpenHandlers: boolean;
  readonly visit: VisitElement;
}

/**
 * Returns the state of the element as the steps around it see it: it is active until its `finally` tasks have ended.
 * Their own failures change nothing. They run even within an element that aborted, as they do after a cancel.
 */
export function visitFinally(walk: EvaluationWalk, step: PlanStep, found: FinallyVisit): ElementState {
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
