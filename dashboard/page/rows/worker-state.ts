import type { WorkerRow } from '../../messages.ts';

/**
 * The state that the dashboard shows for a worker pod. A running pod counts as `Starting` until it is ready, because it
 * takes no tasks before its worker has started.
 */
export function workerState({ phase, isReady }: Pick<WorkerRow, 'phase' | 'isReady'>): string {
  if (phase !== 'Running') return phase;
  return isReady ? 'Ready' : 'Starting';
}
