// The schema of the `stray` field, with which the data API marks a stray queue: one that exists in the broker but has
// no TaskQueue.
import { z } from 'zod';

export const straySchema = z
  .strictObject({
    connection: z.string().describe('The connection Secret of the broker that has the queue.'),
    waiting: z.int().min(1).describe('How many messages wait in the queue.'),
    nearest: z
      .string()
      .describe('The most similar queue name that has a TaskQueue, in case of a typo.')
      .exactOptional(),
    countOnly: z.boolean().describe('True if the broker cannot list the messages, as with RabbitMQ.').exactOptional(),
  })
  .describe(
    'Present if the queue exists in the broker, but no TaskQueue object defines it. Arpeggio only reads such a ' +
      'queue, and drops nothing from it.',
  );

export type Stray = z.output<typeof straySchema>;
