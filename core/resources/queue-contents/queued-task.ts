import { z } from 'zod';
import { messageFields } from './dead-letter.ts';

/** The fields of a waiting task beside those that every object has. */
export const queuedTaskSchema = z
  .strictObject({
    ...messageFields,
    position: z
      .int()
      .min(1)
      .describe(
        'The position of the task in the queue. Workers take position 1 next. Scheduled tasks come last, in the order in which they are due.',
      ),
    eta: z
      .string()
      .describe('The earliest time to run the task, as its sender wrote it. Absent if it may run at once.')
      .exactOptional(),
    expires: z
      .string()
      .describe('When the task expires, as its sender wrote it. Absent if it never expires.')
      .exactOptional(),
  })
  .describe('A task that waits in its queue, or in the schedule for its eta. Delete it to drop it.');

export type QueuedTaskFields = z.output<typeof queuedTaskSchema>;
