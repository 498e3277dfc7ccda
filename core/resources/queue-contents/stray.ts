// The schema of the `stray` field, with which the data API marks a stray queue: one that exists in the broker but has
// no TaskQueue.
import { z } from 'zod';

export const straySchema = z
  .strictObject({
    connection: z.string().describe('The connection in whose broker the queue is.'),
    waiting: z.int().min(1).describe('How many messages wait in the queue.'),
    nearest: z.string().describe('The queue of a TaskQueue whose name is nearly the same.').exactOptional(),
  })
  .describe('Present if the queue has no TaskQueue. Arpeggio only reads such a queue, and drops nothing from it.');

export type Stray = z.output<typeof straySchema>;
