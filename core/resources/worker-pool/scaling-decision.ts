// The schema of `status.lastDecision` of a WorkerPool: the number of pods that the autoscaler chose, its reason and its
// inputs.
import { z } from 'zod';
import { count, timestamp } from '../scalar-schemas.ts';

export const scalingDecisionSchema = z.strictObject({
  replicas: count().describe('The desired number of pods.'),
  reason: z.string().max(64).describe('The cause of the decision, as one CamelCase word.'),
  at: timestamp().describe('When the decision was made.'),
  message: z
    .string()
    .max(1024)
    .exactOptional()
    .describe(
      'With the reason StartAhead: the work for which pods were started or kept. Otherwise with targetWait: how the tasks for each slot were computed, or why they are not known yet.',
    ),
  inputs: z
    .strictObject({
      waiting: count().exactOptional().describe('Messages waiting in the queues. Absent when it was not known.'),
      held: count()
        .exactOptional()
        .describe(
          'Due tasks of Workflows that the operator held back until a worker could start them soon. Absent ' +
            'when it was not known.',
        ),
      inFlight: count()
        .exactOptional()
        .describe('Messages that workers had received and not finished. Absent when it was not known.'),
      slotsPerReplica: count().exactOptional().describe('The number of task slots of one pod.'),
      tasksPerSlot: count()
        .exactOptional()
        .describe(
          'How many tasks each slot may have before another pod is added. With targetWait, the operator computed this number.',
        ),
      targetWait: z.string().max(32).exactOptional().describe('How long a task may wait, if the spec sets targetWait.'),
      taskTime: z
        .string()
        .max(32)
        .exactOptional()
        .describe('How long a task takes on average, such as 1.5s. Only with targetWait, and absent while unknown.'),
      currentReplicas: count().exactOptional().describe('The number of pods requested before this decision.'),
      minReplicas: count().exactOptional().describe('The minimum number of pods at that time.'),
      maxReplicas: count().exactOptional().describe('The maximum number of pods at that time.'),
    })
    .describe('All inputs of the decision.'),
});

/** The part of a decision that is retained after the pool has been resized again. */
export const earlierDecisionSchema = scalingDecisionSchema.pick({ replicas: true, reason: true, at: true });

export type ScalingDecision = z.output<typeof scalingDecisionSchema>;
export type EarlierDecision = z.output<typeof earlierDecisionSchema>;
