import type { StepStatus } from '#core/resources/workflow/workflow-status.ts';

/** Describes how far a `repeat` or a retried element is, such as `pass 2 of at most 5`. Undefined before it begins. */
export function describePass({ pass, maxPasses }: Pick<StepStatus, 'pass' | 'maxPasses'>): string | undefined {
  return pass === undefined ? undefined : `pass ${pass} of at most ${maxPasses ?? pass}`;
}
