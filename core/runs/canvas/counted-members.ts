// Applies `maxFailures` to a plan (a canvas compiled into a list of steps), by marking the members whose failures count
// towards that limit.
import type { MaxFailures } from '#core/resources/workflow/max-failures.ts';
import { parallelMembersOf } from './members.ts';
import type { Plan, PlanStep } from './plan.ts';

export function maxFailuresOf(step: PlanStep): MaxFailures | undefined {
  return 'maxFailures' in step ? step.maxFailures : undefined;
}

/**
 * Lets the members of elements with `maxFailures` fail as with `onFailure: Continue`, and marks them as counted. A
 * member that sets `onFailure: Continue` itself may fail anyway, so it is not counted.
 */
export function withCountedMembers(plan: Plan): Plan {
  const limited = plan.steps.filter((step) => maxFailuresOf(step) !== undefined);
  if (limited.length === 0) return plan;
  const members = new Set(limited.flatMap(parallelMembersOf));
  const steps = plan.steps.map((step): PlanStep =>
    members.has(step.index) && step.onFailure === 'Fail' ? { ...step, onFailure: 'Continue', isCounted: true } : step,
  );
  return { ...plan, steps, hasFailureLimits: true };
}
