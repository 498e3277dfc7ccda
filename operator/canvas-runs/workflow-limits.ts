// Applies the limits in a TaskQueue's `spec.canvases`: how many canvases from Celery clients may have a live Workflow
// object, and how many finished CanvasRuns (runs without such an object) are retained.
import { limits } from '#core/base/limits.ts';
import { canvasDefaults } from '#core/resources/task-queue/queue-canvases.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import type { CachedWorkflow } from '#core/resources/trimmed.ts';
import { isLive } from '../controllers/workflow/workflow-settings.ts';

/** How many Workflows of a canvas queue are live, and how many of those are not just waiting for a countdown or eta. */
export interface LiveWorkflowCounts {
  readonly live: number;
  readonly running: number;
}

/** A run that only waits for a countdown, an eta, its `limit`, a release or a signal needs no worker, so it does not count as running. */
export function isRunning(workflow: CachedWorkflow): boolean {
  const { nextDueAt, state } = workflow.status ?? {};
  return (
    isLive(workflow) &&
    nextDueAt === undefined &&
    !['WaitingForLimit', 'WaitingForRelease', 'WaitingForSignal'].includes(state ?? '')
  );
}

/**
 * How many more runs of the queue may get a Workflow that nobody requested. The limit protects etcd, and never delays a
 * canvas.
 */
export function remainingWorkflowQuota(
  { spec: { canvases = {} } }: TaskQueue,
  { live, running }: LiveWorkflowCounts,
): number {
  const { maxRunning, workflowAfter } = canvases;
  if (maxRunning !== undefined) return Math.min(maxRunning - running, limits.runningCanvases - live);
  return (workflowAfter === undefined ? canvasDefaults.maxRunning : canvasDefaults.maxRunningWithWorkflowAfter) - live;
}

/** How many succeeded CanvasRuns a connection with these TaskQueues retains. */
export function maxFinishedOf(queues: readonly TaskQueue[]): number {
  const queueLimits = queues.flatMap(({ spec: { canvases } }) =>
    canvases === undefined ? [] : [canvases.maxFinished ?? canvasDefaults.maxFinished],
  );
  return queueLimits.length === 0 ? canvasDefaults.maxFinished : queueLimits.reduce((sum, each) => sum + each);
}
