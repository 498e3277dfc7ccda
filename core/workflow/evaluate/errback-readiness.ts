// Decides whether the errbacks (`linkError`) of an element run. For a canvas that a Celery client sent, it can follow
// Celery's narrower rules.
import { stepAt } from '#core/canvas/plan.ts';
import type { StepMember } from '../state/expanded-map.ts';
import { isEngineFailure, readError } from '../state/failure.ts';
import { failureAt, reportedWithin } from './failed-member.ts';
import type { Readiness } from './readiness.ts';
import { isOver, type ElementState } from './element-state.ts';
import type { EvaluationWalk } from './walk.ts';

/** Errbacks run for elements that failed or were cancelled, never for those skipped because another one failed. */
export function readinessOfErrbacks(walk: EvaluationWalk, element: StepMember, state: ElementState): Readiness {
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
  if (elementState === 'Cancelled') return state.cancelled === 'DeadlineExceeded';
  const failure = failureAt(view, failed);
  return !isEngineFailure(failure) || readError(failure.exc).type !== 'Expired';
}
