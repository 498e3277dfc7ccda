// Computes how many more canvases a canvas queue (a TaskQueue to which Celery clients send whole canvases) may start,
// and how many of them may get a Workflow object immediately, from its run counts, its `maxRunning` and the engine's
// limits.
import { limits } from '#core/base/limits.ts';
import type { CanvasLimitReason } from '#core/resources/task-queue/takes-canvases-reasons.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import { remainingWorkflowQuota } from '../canvas-runs/workflow-limits.ts';

/** Counts of one kind of live runs of a canvas queue: either Workflows or CanvasRuns. */
export interface RunCounts {
  running: number;
  live: number;
  /**
   * CanvasRuns whose promotion is requested (`wanted`), and those that were promised a Workflow and wait for quota
   * (`owed`).
   */
  wanted: number;
  owed: number;
  /** Runs that wait for the operator's memory. */
  unadmitted: number;
  /** The total size of the messages of CanvasRuns, except those with a large canvas. */
  bytes: number;
  /** The total size of the large canvases. */
  largeBytes: number;
}

export interface QueueRunCounts {
  readonly objects: RunCounts;
  /** The CanvasRuns that the engine drives. */
  readonly objectless: RunCounts;
  /** Whether a live worker-driven run was promised a Workflow. */
  readonly owesRecords: boolean;
}

export interface CanvasQueueCapacity {
  /** How many more canvases may start. */
  readonly runs: number;
  /** How many more runs the engine accepts. The last batch may exceed it. At zero, only small canvases are taken. */
  readonly engineRuns: number;
  /** How many of the new runs may get their Workflow immediately. */
  readonly workflows: number;
  /** The limit that keeps canvases in the queue, if one is reached. */
  readonly bound: CanvasLimitReason | undefined;
  /** Whether runs that have already left the queue wait for the operator's memory. */
  readonly lacksMemory: boolean;
}

export function emptyRunCounts(): RunCounts {
  return { running: 0, live: 0, wanted: 0, owed: 0, unadmitted: 0, bytes: 0, largeBytes: 0 };
}

/**
 * Returns the queue's capacity. `Inner` is for child canvases, which use the permit of the run that sent them and may
 * use up to twice the engine's limits.
 */
export function capacityOf(queue: TaskQueue, loads: QueueRunCounts, kind: 'Any' | 'Inner'): CanvasQueueCapacity {
  const { objects, objectless } = loads;
  const { maxRunning = Infinity } = queue.spec.canvases ?? {};
  const runs = kind === 'Inner' ? Infinity : maxRunning - objects.running - objectless.running;
  const { engineRuns, bound } = engineCapacityOf(loads, kind === 'Inner' ? 2 : 1);
  const lacksMemory = objects.unadmitted + objectless.unadmitted > 0;
  const workflows = Math.min(engineRuns, workflowQuotaOf(queue, loads, lacksMemory));
  // Only the engine can count running runs, so `maxRunning` requires it.
  const needsEngine = maxRunning !== Infinity;
  return {
    runs: needsEngine ? Math.min(runs, engineRuns) : runs,
    engineRuns,
    workflows,
    bound: runs <= 0 ? 'MaxRunning' : bound,
    lacksMemory,
  };
}

function engineCapacityOf(
  { objects, objectless }: QueueRunCounts,
  limitFactor: number,
): Pick<CanvasQueueCapacity, 'engineRuns' | 'bound'> {
  const engineRuns = limitFactor * limits.runningCanvases - objects.live - objectless.live;
  if (engineRuns <= 0) return { engineRuns: 0, bound: 'TooManyRuns' };
  const exceedsByteLimit =
    objectless.bytes >= limitFactor * limits.liveCanvasRunBytes ||
    objects.largeBytes + objectless.largeBytes >= limitFactor * limits.liveLargeCanvasBytes;
  return exceedsByteLimit ? { engineRuns: 0, bound: 'TooManyBytes' } : { engineRuns, bound: undefined };
}

/**
 * How many more Workflows may be created. An explicit `maxRunning` limits the runs themselves, so each may have one.
 */
function workflowQuotaOf(
  queue: TaskQueue,
  { objects, objectless, owesRecords }: QueueRunCounts,
  lacksMemory: boolean,
): number {
  if (queue.spec.canvases?.maxRunning !== undefined) return Infinity;
  // Runs that were promised a Workflow come first. A worker-driven run does not wait for a Workflow's memory.
  if (objectless.owed > 0 || owesRecords || lacksMemory) return 0;
  return Math.max(0, remainingWorkflowQuota(queue, objects) - objectless.wanted);
}
