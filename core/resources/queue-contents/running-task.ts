import { z } from 'zod';

/**
 * The schema of a RunningTask in the data API: a task that a worker is running now, with its arguments. Omits the
 * standard object fields.
 */
export const runningTaskSchema = z
  .strictObject({
    task: z.string().describe('The name of the task.'),
    taskId: z.string().describe("Celery's id of the task."),
    pod: z.string().describe('The pod that is running the task.'),
    args: z
      .string()
      .describe('The positional arguments as JSON text. A long text ends in …. Absent if the message cannot be read.')
      .exactOptional(),
    kwargs: z
      .string()
      .describe('The keyword arguments as JSON text, truncated in the same way as the field `args`.')
      .exactOptional(),
  })
  .describe(
    'A task that a worker of a pool runs now, with its arguments. The name of this object is the task id, or ' +
      "the name of the task's TaskAttempt. Delete this object to revoke and stop the task, like Celery's revoke " +
      'with terminate.',
  );

export type RunningTaskFields = z.output<typeof runningTaskSchema>;
