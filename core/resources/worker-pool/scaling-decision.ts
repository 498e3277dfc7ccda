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
      'Details of the decision. If the reason is StartAhead: the expected work for which pods were started or ' +
        'kept. If it is Window: that window. Otherwise, with autoscaling.policy Adaptive: the reason in one sentence. Otherwise, if ' +
        'autoscaling.targetWait is set: how inputs.tasksPerSlot was computed, or why it is not known yet.',
    ),
  resize: z
    .strictObject({
      reason: z.string().max(64).describe('The cause of the change, as one CamelCase word.'),
      at: timestamp().describe('When the number of pods changed.'),
    })
    .exactOptional()
    .describe('Why and when the pool got this size, if that differs from reason and at.'),
  inputs: z
    .strictObject({
      waiting: count().exactOptional().describe('Messages waiting in the queues. Absent when it was not known.'),
      held: count()
        .exactOptional()
        .describe(
          'Tasks of Workflows that were ready to run, but that the operator had not sent to the broker yet ' +
            '(backpressure). Absent when it was not known.',
        ),
      inFlight: count()
        .exactOptional()
        .describe('Messages that workers had received and not finished. Absent when it was not known.'),
      slotsPerReplica: count().exactOptional().describe('How many tasks one pod runs at the same time.'),
      batchSize: count()
        .exactOptional()
        .describe(
          "How many single calls one worker slot runs as a batch, as the workers have reported from their tasks' " +
            'options. slotsPerReplica includes it. Absent while calls run alone.',
        ),
      tasksPerSlot: count()
        .exactOptional()
        .describe(
          'How many tasks may wait or run for each worker slot before another pod is added. A slot runs one ' +
            'task at a time. With autoscaling.targetWait, the operator computed this number.',
        ),
      targetWait: z.string().max(32).exactOptional().describe('How long a task may wait, if the spec sets targetWait.'),
      maxIdle: z.string().max(32).exactOptional().describe('How long spare pods may stay, if the spec sets maxIdle.'),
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
