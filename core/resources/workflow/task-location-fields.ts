import { z } from 'zod';
import { limits } from '#core/base/limits.ts';

/**
 * The schemas of the fields in a Workflow's status that say where a task waits, runs or ran: its queue, pool and pod.
 */
export const taskLocationFields = () => ({
  queue: z
    .string()
    .max(253)
    .exactOptional()
    .describe('The TaskQueue in which the task waits or waited. Absent if the task succeeded.'),
  pool: z.string().max(253).exactOptional().describe('The WorkerPool that runs or ran the task.'),
  worker: z
    .string()
    .max(limits.nodenameCharacters)
    .exactOptional()
    .describe(
      'The pod that runs or ran the task, for kubectl logs. Outside WorkerPools, it may be the Celery nodename. ' +
        'Absent if unknown, as for a task that succeeded within a second.',
    ),
});
