import type { PayloadLimits } from '#core/base/payload-limits.ts';
import type { Plan } from '#core/canvas/plan.ts';

export type ResultLimits = Pick<PayloadLimits, 'resultBytes'> & Partial<Pick<PayloadLimits, 'listBytes'>>;

/**
 * The longest result that a run keeps of a step. A batch returns a result for each item, as one list. Celery has no limit,
 * so a task of a sent canvas may return all that one message carries.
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
