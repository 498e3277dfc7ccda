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
        .describe('The tasks of one name.'),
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
        'The position of the task in the queue. Workers take position 1 next, unless keys take turns. Scheduled tasks come last, in the order in which they are due.',
      ),
    scheduled: z
      .literal(true)
      .describe('Present if the task is in the schedule, where it waits for its eta.')
      .exactOptional(),
    ahead: nameCounts(
      'The five commonest names among the tasks before this one. Absent if it is scheduled, parked, or the first.',
    ),
    expectedWaitSeconds: z
      .int()
      .min(1)
      .describe(
        'How long the task will probably wait from now on, if workers keep the pace of the last minute. Absent if they took no task in that time, if the queue is paused or has perKey or unique, or if workers outside WorkerPools serve it.',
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
    'A task that waits in its queue, or in the schedule for its eta. Delete it to drop it: it ends as REVOKED.',
  );

export type QueuedTaskFields = z.output<typeof queuedTaskSchema>;
