import { z } from 'zod';
import { logStates } from '../../logs/stored-log.ts';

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
      .describe('How the attempt ended. Unfinished: it still runs, or its pod went without warning.'),
    pod: z.string().describe('The pod that ran it.'),
    pool: z.string().describe('The WorkerPool of that pod.'),
    startTime: z.iso.datetime().describe("When the attempt began, by the worker's clock."),
    saveTime: z.iso.datetime().describe('When the worker saved this log.'),
    truncated: z.boolean().describe('True if the attempt wrote more before this text.'),
    text: z.string().describe('The last 16 KiB that the attempt logged and printed.'),
  })
  .describe(
    'The end of the log of one attempt, kept beyond its pod. Reading it also needs the right to get pods/log. The id of a task is accepted as a name, and gives its latest log.',
  );

export type TaskLogFields = z.output<typeof taskLogSchema>;
