import type { TaskStep } from '#core/runs/canvas/plan.ts';

/**
 * Resolves a task's `expires` option for an attempt that became due at `dueAtMs`. Returns epoch milliseconds, or
 * undefined if the attempt never expires.
 */
export function expiresAtMs({ expires }: Pick<TaskStep, 'expires'>, dueAtMs: number): number | undefined {
  if (expires === undefined) return undefined;
  return 'atMs' in expires ? expires.atMs : dueAtMs + expires.afterMs;
}
