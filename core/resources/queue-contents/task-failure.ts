// The schema of a TaskFailure in the data API: a group of failed attempts that have the same task name and the same
// kind of error.
import { z } from 'zod';

const example = z.strictObject({
  attempt: z.string().describe('The name of the TaskAttempt.'),
  taskId: z.string().describe("Celery's id of the task."),
  state: z.string().describe('The state of the attempt.'),
  queue: z.string().describe('The TaskQueue.'),
  pod: z.string().describe('The pod whose log has the lines of the task.'),
  startTime: z.iso.datetime().describe('When the attempt began.'),
  endTime: z.iso.datetime().describe('When the attempt ended.'),
  error: z.string().describe('The error of this attempt.'),
});

/** The fields of a TaskFailure, without `apiVersion`, `kind` and `metadata`. */
export const taskFailureSchema = z
  .strictObject({
    task: z.string().describe('The name of the task.'),
    errorType: z.string().describe('The class of the exception.'),
    error: z.string().describe('The common pattern of the errors. … replaces numbers, ids and other parts that vary.'),
    count: z.int().min(0).describe('Attempts that ended with this error since firstSeenTime.'),
    retried: z.int().min(0).describe('How many of these attempts were followed by a retry.'),
    recentCount: z
      .int()
      .min(0)
      .describe(
        'How many of these attempts ended after the selector `since`, rounded down to the minute, or to the hour ' +
          'if over an hour ago.',
      )
      .exactOptional(),
    firstSeenTime: z.iso.datetime().describe('When the first of these attempts ended.'),
    lastSeenTime: z.iso.datetime().describe('When the last of these attempts ended.'),
    firstImage: z.string().describe('The image of the pod that ran the first of these attempts.').exactOptional(),
    examples: z.array(example).describe('The latest attempts, the newest first.'),
    traceback: z.string().describe('The latest traceback. Lists omit this field.').exactOptional(),
    tracebackOf: z.string().describe('The id of the task that has this traceback.').exactOptional(),
  })
  .describe('The attempts of one task that failed, were retried, rejected or lost with the same kind of error.');

export type TaskFailureFields = z.output<typeof taskFailureSchema>;
