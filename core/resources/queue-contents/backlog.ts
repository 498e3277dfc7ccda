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
      .describe(
        'Tasks that are ready to run and that no worker has received yet, whether they are in the broker or the ' +
          'operator has not sent them yet (backpressure).',
      ),
    held: z
      .int()
      .min(0)
      .describe(
        'How many of the waiting tasks belong to Workflows and have not been sent to the broker yet, because no ' +
          'worker can start them soon. The number is from the latest status of the TaskQueue. Absent while it is ' +
          'not known.',
      )
      .exactOptional(),
    scheduled: z.int().min(0).describe('Messages that are waiting for their eta or countdown.'),
    tasks: nameCounts(
      'The five most common task names among the next messages in the broker. Absent when Backlogs are listed, ' +
        'and if no message was counted.',
    ),
    counted: z
      .int()
      .min(1)
      .describe(
        'How many messages at the front of the queue were read to count the task names in the field `tasks`: ' +
          'all of them, or about 20,000.',
      )
      .exactOptional(),
    ...keyedFields,
    dead: z.int().min(0).describe('The number of dead letters.'),
    notKept: z
      .int()
      .min(1)
      .describe(
        'How many calls of a failing release or of unknown tasks did not become dead letters, for lack of room. ' +
          'Absent when Backlogs are listed, and a day after the last such call.',
      )
      .exactOptional(),
    acceptsCanvases: z
      .boolean()
      .describe(
        'Only in the response to the patch {"leave": true}, which kubectl arpeggio leave sends: whether the queue ' +
          'for canvases still exists in RabbitMQ, so that clients may still send canvases to it.',
      )
      .exactOptional(),
    deadWorkers: z
      .int()
      .min(0)
      .describe(
        'Only in the response to the same patch: how many workers hold messages of the queue although their ' +
          'lease has expired. Only the operator requeues those messages.',
      )
      .exactOptional(),
    stray: straySchema.exactOptional(),
  })
  .describe(
    'The current message counts of the TaskQueue with the same name. Delete this object to drop all waiting and ' +
      'scheduled tasks at once, without results. The TaskQueue and its dead letters stay.',
  );

export const keyBacklogSchema = backlogSchema
  .omit({ tasks: true, counted: true, notKept: true, acceptsCanvases: true, deadWorkers: true, stray: true })
  .describe(
    'The current message counts of the TaskQueue with the same name, and its busiest keys. A key is the value, ' +
      'such as a tenant, by which spec.perKey groups tasks. Keys are task arguments, so reading a KeyBacklog ' +
      'needs more permissions than a Backlog. Lists include only TaskQueues that set spec.perKey or spec.unique.',
  );

export type BacklogFields = z.output<typeof backlogSchema>;
