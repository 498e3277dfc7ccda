import { z } from 'zod';

/**
 * The schema of a TaskResult in the data API: a task's entry in Celery's result backend. Omits the standard object
 * fields.
 */
export const taskResultSchema = z
  .strictObject({
    state: z.string().describe("Celery's state of the task, such as SUCCESS, FAILURE or STARTED. Empty if unreadable."),
    result: z
      .string()
      .describe(
        'What the task returned, as JSON text. Absent if the task failed, or if the text is too long to be shown.',
      )
      .exactOptional(),
    hasArrays: z
      .boolean()
      .describe('True if the result has arrays, tensors or frames, which `result` shows as lists and bytes.')
      .exactOptional(),
    error: z.string().describe('The type of the error with which the task failed, and its message.').exactOptional(),
    traceback: z.string().describe('The traceback of the error with which the task failed.').exactOptional(),
    doneTime: z.string().describe('When the task ended. Absent while it runs.').exactOptional(),
    worker: z.string().describe('The worker that ran the task, if recorded.').exactOptional(),
    workflow: z
      .string()
      .describe('The Workflow that sent the task. Absent for tasks from other Celery clients.')
      .exactOptional(),
    bytes: z.int().min(0).describe('The size of the stored result in bytes.'),
    expirationTime: z.iso
      .datetime()
      .describe('When Redis deletes the result. Absent if it is kept for ever.')
      .exactOptional(),
  })
  .describe("The entry of a task in Celery's result backend. The name of this object is the task id.");

export type TaskResultFields = z.output<typeof taskResultSchema>;
