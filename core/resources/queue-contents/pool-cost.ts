// The schema of a PoolCost in the data API: the seconds of worker slots and GPUs of a WorkerPool's pods, broken down by
// what used them.
import { z } from 'zod';
import { gpuFiguresSchema } from '../worker-pool/gpus.ts';

const seconds = (description: string) => z.number().min(0).describe(description);

const breakdownSchema = z.strictObject({
  runs: seconds('Time spent running tasks of Workflows and canvases.'),
  runsIdle: seconds(
    'Idle time that is charged to a Workflow or canvas: a pod was starting for one of its tasks, or waiting for ' +
      'the next one.',
  ),
  plainTasks: seconds('Time spent running standalone tasks, which belong to no Workflow or canvas.'),
  unclaimed: seconds(
    'Idle time that is not charged to any Workflow or canvas, such as the time before a pod is removed.',
  ),
  unknown: seconds(
    "Time that cannot be attributed, because the worker's reports of when its tasks started and ended are " +
      'missing.',
  ),
  total: seconds('The sum of the fields `runs`, `runsIdle`, `plainTasks`, `unclaimed` and `unknown`.'),
});

/** The fields of a PoolCost, without `apiVersion`, `kind` and `metadata`. */
export const poolCostSchema = z
  .strictObject({
    pool: z.string().describe('The WorkerPool, which may have been deleted. Empty for workers whose pod is unknown.'),
    since: z.iso.datetime().describe('The start of the counted period. It is midnight in UTC.'),
    slotSeconds: breakdownSchema.describe(
      "Worker time in seconds, summed over all slots. A slot is a pod's capacity for one running task.",
    ),
    gpuSeconds: breakdownSchema
      .exactOptional()
      .describe('GPU or other device time, summed over all devices. Absent if the pods had none.'),
    gpuUse: gpuFiguresSchema
      .exactOptional()
      .describe('How much the GPUs were used while tasks ran. Absent if unknown.'),
  })
  .describe('The time that the pods of a WorkerPool occupied nodes, broken down by use.');

export type PoolCostFields = z.output<typeof poolCostSchema>;
export type CostSeconds = z.output<typeof breakdownSchema>;
