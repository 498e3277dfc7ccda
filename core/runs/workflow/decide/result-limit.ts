// Computes the size limit for the result of one step. A task with a larger result fails with ResultTooLarge.
import type { PayloadLimits } from '#core/base/payload-limits.ts';
import type { Plan } from '#core/runs/canvas/plan.ts';

export type ResultLimits = Pick<PayloadLimits, 'resultBytes'> &
  Partial<Pick<PayloadLimits, 'listBytes' | 'byReference'>>;

/**
 * A batch gets a higher limit, because it returns the results of all its items as one list. Celery has no limit, so a
 * task of a sent canvas may return as much as one message can carry.
 */
export function resultLimitOf(
  { steps, sent }: Plan,
  index: number,
  { resultBytes, listBytes = resultBytes }: ResultLimits,
): number {
  if (sent !== undefined) return listBytes;
  const step = steps[index];
  return step?.kind === 'Task' && step.batch !== undefined
    ? Math.min(step.batch * resultBytes, listBytes)
    : resultBytes;
}
