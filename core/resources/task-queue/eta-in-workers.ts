import type { TaskQueueSpec } from './task-queue.ts';

/**
 * Returns the setting by which workers hold a queue's messages until their eta, as users write it. Undefined if those
 * messages wait in the schedule in Redis.
 */
export function etaInWorkersBy({
  leaving,
  etaWaitsIn,
}: Pick<TaskQueueSpec, 'leaving' | 'etaWaitsIn'>): string | undefined {
  if (leaving === true) return 'leaving: true';
  return etaWaitsIn === 'Worker' ? 'etaWaitsIn: Worker' : undefined;
}
