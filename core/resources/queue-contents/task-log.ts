import { z } from 'zod';
import { logStates } from '#core/tasks/logs/stored-log.ts';

/**
 * The schema of a TaskLog in the data API: the tail of one attempt's log, retained after its pod is gone. Omits the
 * standard object fields.
 */
export const taskLogSchema = z
  .strictObject({
    task: z.string().describe('The name of the task.'),
    taskId: z.string().describe("Celery's id of the task."),
    retries: z.int().min(0).describe('How often the task had retried itself before this attempt.'),
    state: z
      .enum(logStates)
      .describe('How the attempt ended. Unfinished: it is still running, or its pod was lost without warning.'),
    pod: z.string().describe('The pod that ran the attempt.'),
    pool: z.string().describe('The WorkerPool of the pod that ran the attempt.'),
    startTime: z.iso.datetime().describe("When the attempt began, by the worker's clock."),
    saveTime: z.iso.datetime().describe('When the worker saved this log.'),
    truncated: z.boolean().describe('True if earlier output of the attempt was cut off.'),
    text: z.string().describe('The last 16 KiB that the attempt logged and printed.'),
  })
  .describe(
    'The end of the log of one attempt, which outlives its pod. Reading it also needs permission to get ' +
      'pods/log. Use a task id as the name to get the latest log of that task.',
  );

export type TaskLogFields = z.output<typeof taskLogSchema>;
