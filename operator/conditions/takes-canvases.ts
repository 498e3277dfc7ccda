// Computes the `TakesCanvases` condition of a TaskQueue that receives canvases from Celery clients. It says whether new
// canvases start immediately, or which limit keeps them waiting in the queue.
import { limits } from '#core/base/limits.ts';
import type { CanvasLimitReason, TakesCanvasesReason } from '#core/resources/task-queue/takes-canvases-reasons.ts';
import type { TaskQueueSpec } from '#core/resources/task-queue/task-queue.ts';
import type { CanvasQueueLimitState } from '../observed/canvas-queue-limits.ts';
import type { Verdict } from './condition-list.ts';

const bytesPerMib = 2 ** 20;

/** The messages contain no current count of runs, because every change of it would cost a status write. */
const messages: Readonly<Record<CanvasLimitReason, (maxRunning: number | undefined) => string>> = {
  MaxRunning: (maxRunning) =>
    `the limit of ${maxRunning} concurrent runs (canvases.maxRunning) is reached, counting runs that are only ` +
    'waiting in a queue or for a retry; raise or remove the limit',
  TooManyRuns: () =>
    `the queue has reached the maximum of ${limits.runningCanvases} unfinished runs, not counting worker-driven ` +
    'runs; add workers to the queues in which their tasks wait, or send canvases to several TaskQueues',
  TooManyBytes: () =>
    `the queue's unfinished runs have reached the maximum size for one queue, ` +
    `${limits.liveCanvasRunBytes / bytesPerMib} MiB of messages in Redis or ` +
    `${limits.liveLargeCanvasBytes / bytesPerMib} MiB of large canvases; pass references instead of large ` +
    'arguments, or send canvases to several TaskQueues',
  OperatorFull: () =>
    "some of the queue's runs are waiting because the operator has too little free memory; delete ended " +
    "Workflows or raise the chart's resources.limits.memory, up to 4Gi",
  WorkflowsForbidden: () =>
    'the API server forbids the operator to create Workflows, because of a quota or a missing permission; see ' +
    "the operator's log for the error",
};

const incompleteSearchWarning =
  '. Canvases that were sent by running tasks bypass this limit, but the operator could not search the whole ' +
  'queue for them, so a task that waits for such a canvas may wait forever';

/**
 * Returns whether canvases start as they arrive, or undefined while that is unknown. A limit that is reached counts
 * only while it keeps a canvas waiting.
 */
export function judgeTakesCanvases(
  { canvases, paused }: Pick<TaskQueueSpec, 'canvases' | 'paused'>,
  hold: CanvasQueueLimitState | undefined,
  waiting: number | undefined,
  whyKeyMissing?: string,
): Verdict | undefined {
  if (canvases === undefined) return undefined;
  if (paused === true) return verdict('False', 'Paused', 'spec.paused is true');
  if (whyKeyMissing !== undefined)
    return verdict(
      'False',
      'SealKeyMissing',
      `canvases get no Workflow, and those with a limit wait: ${whyKeyMissing}`,
    );
  if (hold === undefined || waiting === undefined) return undefined;
  const { bound, isSearchIncomplete } = hold;
  // Runs that wait for the operator's memory have already left the queue.
  if (bound === undefined || (waiting === 0 && bound !== 'OperatorFull'))
    return verdict('True', 'NoneHeld', 'no limit is delaying new canvases');
  return verdict(
    'False',
    bound,
    messages[bound](canvases.maxRunning) + (isSearchIncomplete ? incompleteSearchWarning : ''),
  );
}

function verdict(status: Verdict['status'], reason: TakesCanvasesReason, message: string): Verdict {
  return { type: 'TakesCanvases', status, reason, message };
}
