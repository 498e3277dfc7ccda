// The schemas of Backlog and KeyBacklog, the data API's live counts of the waiting, scheduled and dead messages of one
// TaskQueue.
import { z } from 'zod';
import { keyedFields } from './parked.ts';
import { nameCounts } from './queued-task.ts';
import { straySchema } from './stray.ts';

/** The fields of a Backlog, without `apiVersion`, `kind` and `metadata`. */
export const backlogSchema = z
  .strictObject({
    queueName: z.string().describe('The name of the queue in the broker, as Celery clients know it.'),
    waiting: z.int().min(0).describe('Tasks that are due and that no worker has taken, in the broker or held.'),
    held: z
      .int()
      .min(0)
      .describe(
        'Those of them that Workflows hold back in the operator, as the status of the TaskQueue last said. Absent while it is not known.',
      )
      .exactOptional(),
    scheduled: z.int().min(0).describe('Messages in the schedule, which wait for their eta or countdown.'),
    tasks: nameCounts(
      'The five commonest names among the next tasks in the broker. Absent in lists, and if none was counted.',
    ),
    counted: z
      .int()
      .min(1)
      .describe('How many of the next tasks were counted for tasks: all, or about 20,000.')
      .exactOptional(),
    ...keyedFields,
    dead: z.int().min(0).describe('Dead letters.'),
    stray: straySchema.exactOptional(),
  })
  .describe(
    'The current counts of the TaskQueue with the same name. Delete this object to drop all waiting and scheduled tasks at once, without results. The TaskQueue and its dead letters stay.',
  );

export const keyBacklogSchema = backlogSchema
  .omit({ tasks: true, counted: true, stray: true })
  .describe(
    'The current counts of the TaskQueue with the same name, with the names of its busiest keys. Keys are arguments of tasks, so this needs more rights than a Backlog. Lists have only the TaskQueues with perKey or unique.',
  );

export type BacklogFields = z.output<typeof backlogSchema>;
