// The schemas of Backlog and KeyBacklog, the data API's live counts of the waiting, scheduled and dead messages of one
// TaskQueue.
import { z } from 'zod';
import { keyedFields } from './parked.ts';
import { nameCounts } from './queued-task.ts';
import { straySchema } from './stray.ts';

/** The fields of a Backlog, without `apiVersion`, `kind` and `metadata`. */
export const backlogSchema = z
  .strictObject({
    queueName: z.string().describe('The name of the queue in the broker, as Celery clients use it.'),
    waiting: z
      .int()
      .min(0)
      .describe('Due tasks that no worker has received yet, whether in the broker or held in the operator.'),
    held: z
      .int()
      .min(0)
      .describe(
        'The waiting tasks of Workflows that the operator holds back, from the latest status of the TaskQueue. ' +
          'Absent while it is not known.',
      )
      .exactOptional(),
    scheduled: z.int().min(0).describe('Messages that are waiting for their eta or countdown.'),
    tasks: nameCounts(
      'The five most common task names among the next messages in the broker. Absent in lists, and if none was ' +
        'counted.',
    ),
    counted: z
      .int()
      .min(1)
      .describe('How many of the next messages were sampled for the field tasks: all, or about 20,000.')
      .exactOptional(),
    ...keyedFields,
    dead: z.int().min(0).describe('The number of dead letters.'),
    stray: straySchema.exactOptional(),
  })
  .describe(
    'The current counts of the TaskQueue with the same name. Delete this object to drop all waiting and scheduled tasks at once, without results. The TaskQueue and its dead letters stay.',
  );

export const keyBacklogSchema = backlogSchema
  .omit({ tasks: true, counted: true, stray: true })
  .describe(
    'The current counts of the TaskQueue with the same name, with the names of its busiest keys. Keys are task ' +
      'arguments, so reading this needs more permissions than a Backlog. Lists include only TaskQueues with ' +
      'perKey or unique.',
  );

export type BacklogFields = z.output<typeof backlogSchema>;
