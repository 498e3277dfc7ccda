import type { TaskStep } from '#core/runs/canvas/plan.ts';

/**
 * Whether a task has a time limit (`waitLimit`, or a relative `expires`) that counts from when it became due. That
 * moment must then be recorded in its state slot (its stored state), because the task may be held in the operator for a
 * long time before it is sent.
 */
export function countsFromDue({ waitLimitMs, expires }: Pick<TaskStep, 'waitLimitMs' | 'expires'>): boolean {
  return waitLimitMs !== undefined || (expires !== undefined && 'afterMs' in expires);
}
