// Computes the `TakesCanvases` condition of a TaskQueue that receives canvases from Celery clients. It says whether new
// canvases start immediately, or which limit keeps them waiting in the queue.
import { limits } from '#core/base/limits.ts';
import type { CanvasLimitReason, TakesCanvasesReason } from '#core/resources/takes-canvases-reasons.ts';
import type { TaskQueueSpec } from '#core/resources/task-queue.ts';
import type { CanvasQueueLimitState } from '../observed/canvas-queue-limits.ts';
import type { Verdict } from './condition-list.ts';

const bytesPerMib = 2 ** 20;

/** The messages contain no current count of runs, because every change of it would cost a status write. */
const messages: Readonly<Record<CanvasLimitReason, (maxRunning: number | undefined) => string>> = {
  MaxRunning: (maxRunning) =>
    `canvases.maxRunning is ${maxRunning} and is reached, also by runs that only wait for a queue or a retry; raise or remove it`,
  TooManyRuns: () =>
    `it has ${limits.runningCanvases} live runs besides its small ones, the most for one queue; add workers where they wait, or send canvases to several TaskQueues`,
  TooManyBytes: () =>
    `its live runs have ${limits.liveCanvasRunBytes / bytesPerMib} MiB of messages in Redis or ${limits.liveLargeCanvasBytes / bytesPerMib} MiB of large canvases, the most for one queue; pass addresses of large things, or send canvases to several TaskQueues`,
  OperatorFull: () =>
    "some of its runs wait for the operator's memory; delete ended Workflows or raise the chart's resources.limits.memory, up to 4Gi",
  WorkflowsForbidden: () =>
    "the API server lets the operator create no Workflow, because of a quota or a missing right; the operator's log has its answer",
};

const incompleteSearchWarning =
  '. Not all waiting canvases could be searched for those that running tasks have sent, so such a task may wait for ever';

/**
 * Returns whether canvases start as they arrive, or undefined while that is unknown. A limit that is reached counts
 * only while it keeps a canvas waiting.
 */
export function judgeTakesCanvases(
  { canvases, paused }: Pick<TaskQueueSpec, 'canvases' | 'paused'>,
  hold: CanvasQueueLimitState | undefined,
  waiting: number | undefined,
): Verdict | undefined {
  if (canvases === undefined) return undefined;
  if (paused === true) return verdict('False', 'Paused', 'spec.paused is true');
  if (hold === undefined || waiting === undefined) return undefined;
  const { bound, isSearchIncomplete } = hold;
  // Runs that wait for the operator's memory have already left the queue.
  if (bound === undefined || (waiting === 0 && bound !== 'OperatorFull'))
    return verdict('True', 'NoneHeld', 'no bound holds a canvas back');
  return verdict(
    'False',
    bound,
    messages[bound](canvases.maxRunning) + (isSearchIncomplete ? incompleteSearchWarning : ''),
  );
}

function verdict(status: Verdict['status'], reason: TakesCanvasesReason, message: string): Verdict {
  return { type: 'TakesCanvases', status, reason, message };
}
