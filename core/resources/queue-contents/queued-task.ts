// The schema of a QueuedTask in the data API: a message that waits in its queue, or in the schedule for its eta.
import { z } from 'zod';
import { messageFields } from './dead-letter.ts';
import { parkedSchema } from './parked.ts';
import { straySchema } from './stray.ts';

export const nameCounts = (description: string) =>
  z
    .array(
      z
        .strictObject({
          task: z.string().describe('The name of the task. Empty if its messages have none.'),
          count: z.int().min(1).describe('How many messages have this name.'),
        })
        .describe('The message count for one task name.'),
    )
    .describe(description)
    .exactOptional();

/** The fields of a QueuedTask, without `apiVersion`, `kind` and `metadata`. */
export const queuedTaskSchema = z
  .strictObject({
    ...messageFields,
    position: z
      .int()
      .min(1)
      .describe(
        'The position of the task in the queue. Position 1 is delivered next, unless the TaskQueue sets perKey, ' +
          'which serves keys such as tenants round-robin. Scheduled tasks come last, ordered by due time.',
      ),
    scheduled: z.literal(true).describe('Present if the task is waiting for its eta.').exactOptional(),
    ahead: nameCounts(
      'The five most common task names ahead of this task. Absent if this task is first, waits for its eta, or ' +
        'is in a per-key queue (spec.perKey or spec.unique of the TaskQueue).',
    ),
    expectedWaitSeconds: z
      .int()
      .min(1)
      .describe(
        'The estimated remaining wait, based on the throughput of the last minute. Absent if workers consumed ' +
          'no task in that time, if the queue is paused or sets spec.perKey or spec.unique, or if workers ' +
          'outside WorkerPools serve the queue.',
      )
      .exactOptional(),
    parked: parkedSchema.exactOptional(),
    stray: straySchema.exactOptional(),
    eta: z
      .string()
      .describe('The earliest time to run the task, as its sender wrote it. Absent if it may run at once.')
      .exactOptional(),
    expires: z
      .string()
      .describe('When the task expires, as its sender wrote it. Absent if it never expires.')
      .exactOptional(),
  })
  .describe(
    'A task that is waiting in its queue, or for its eta. Delete this object to drop the task, which then ends ' +
      'as REVOKED.',
  );

export type QueuedTaskFields = z.output<typeof queuedTaskSchema>;
