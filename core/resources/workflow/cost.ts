// The schema of a Workflow's `status.cost`: the seconds of worker slots and GPUs that the run used, in total and for
// each step.
import { z } from 'zod';
import { costLimits } from '#core/reports/cost/cost-limits.ts';
import { count } from '../scalar-schemas.ts';
import { gpuFiguresSchema } from '../worker-pool/gpus.ts';

const seconds = (description: string) => z.number().min(0).describe(description);

const runningAndIdle = () =>
  z.strictObject({
    running: seconds('Seconds spent running tasks, including failed and lost attempts.'),
    idle: seconds('Seconds that pods spent starting or waiting idle for these tasks.'),
  });

const slotSecondsDescription = 'Worker time, summed over all slots. A slot runs one task at a time.';

const usageSchema = z.strictObject({
  slotSeconds: runningAndIdle().describe(slotSecondsDescription),
  gpuSeconds: runningAndIdle()
    .exactOptional()
    .describe('GPU or other device time, summed over all devices. Tasks that share a GPU share its time.'),
  interrupted: count()
    .exactOptional()
    .describe('Attempts that ended because their worker stopped or died. Absent if 0.'),
});

const stepCostSchema = z.strictObject({
  step: count().describe("The step's number. All items of a map share one number."),
  task: z.string().max(255).describe("The task's name."),
  ...usageSchema.shape,
  gpuUse: gpuFiguresSchema.exactOptional().describe('Measured only for a step that had its GPUs to itself.'),
});

/** The pod time that a run has used in WorkerPools. */
export const costSchema = z.strictObject({
  ...usageSchema.shape,
  steps: z
    .array(stepCostSchema)
    .max(costLimits.shownSteps)
    .meta({ 'x-kubernetes-list-type': 'atomic' })
    .exactOptional()
    .describe(
      `The usage of each of the ${costLimits.shownSteps} costliest steps. A step is missing if no worker has ` +
        'recorded an attempt of it.',
    ),
});

export const statusCostSchema = z.strictObject({
  ...costSchema.shape,
  slotSeconds: runningAndIdle().exactOptional().describe(slotSecondsDescription),
  settled: z
    .boolean()
    .describe(
      'Whether the cost figures are final. It becomes true when the Workflow ends, or about two seconds later.',
    ),
});

export type UsageReport = z.output<typeof usageSchema>;
export type CostReport = z.output<typeof costSchema>;
export type StatusCost = z.output<typeof statusCostSchema>;
