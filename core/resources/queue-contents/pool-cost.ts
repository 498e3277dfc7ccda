// The schema of a PoolCost in the data API: the slot and GPU seconds of a WorkerPool's pods, broken down by what used
// them.
import { z } from 'zod';

const seconds = (description: string) => z.number().min(0).describe(description);

const breakdownSchema = z.strictObject({
  runs: seconds('Tasks of Workflows and canvases ran.'),
  runsIdle: seconds('A pod started or waited for the step of a run.'),
  plainTasks: seconds('Tasks ran that belong to no run.'),
  unclaimed: seconds('Idle time that belongs to no run, such as the time before a pod is removed.'),
  unknown: seconds('The notes of the worker are missing, so nobody knows what ran.'),
  total: seconds('The sum of the five parts.'),
});

/** The fields of a PoolCost, without `apiVersion`, `kind` and `metadata`. */
export const poolCostSchema = z
  .strictObject({
    pool: z.string().describe('The WorkerPool, which may have been deleted. Empty for workers whose pod is unknown.'),
    since: z.iso.datetime().describe('The start of the counted period. It is midnight in UTC.'),
    slotSeconds: breakdownSchema.describe('The time of slots, added up over all slots.'),
    gpuSeconds: breakdownSchema
      .exactOptional()
      .describe('The time of GPUs or other devices, added up over all devices. Absent if the pods had none.'),
  })
  .describe('The time that the pods of a WorkerPool held their nodes, and who used it.');

export type PoolCostFields = z.output<typeof poolCostSchema>;
export type CostSeconds = z.output<typeof breakdownSchema>;
