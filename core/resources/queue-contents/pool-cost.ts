// The schema of a PoolCost in the data API: the slot and GPU seconds of a WorkerPool's pods, broken down by what used
// them.
import { z } from 'zod';

const seconds = (description: string) => z.number().min(0).describe(description);

const breakdownSchema = z.strictObject({
  runs: seconds('Time spent running tasks of Workflows and canvases.'),
  runsIdle: seconds('Time that pods spent starting or waiting for a step of a run.'),
  plainTasks: seconds('Time spent running tasks that belong to no run.'),
  unclaimed: seconds('Idle time that belongs to no run, such as the time before a pod is removed.'),
  unknown: seconds("Time that cannot be attributed, because the worker's attempt events are missing."),
  total: seconds('The sum of the five parts.'),
});

/** The fields of a PoolCost, without `apiVersion`, `kind` and `metadata`. */
export const poolCostSchema = z
  .strictObject({
    pool: z.string().describe('The WorkerPool, which may have been deleted. Empty for workers whose pod is unknown.'),
    since: z.iso.datetime().describe('The start of the counted period. It is midnight in UTC.'),
    slotSeconds: breakdownSchema.describe('Worker slot time, summed over all slots.'),
    gpuSeconds: breakdownSchema
      .exactOptional()
      .describe('GPU or other device time, summed over all devices. Absent if the pods had none.'),
  })
  .describe('The time that the pods of a WorkerPool occupied nodes, broken down by use.');

export type PoolCostFields = z.output<typeof poolCostSchema>;
export type CostSeconds = z.output<typeof breakdownSchema>;
