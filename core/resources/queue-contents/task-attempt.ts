// The schema of a TaskAttempt in the data API: one execution of a task on a worker, with its state, timing and error.
import { z } from 'zod';

export const attemptStates = [
  'Scheduled',
  'Running',
  'Succeeded',
  'Failed',
  'Retried',
  'Lost',
  'Revoked',
  'Rejected',
  'Requeued',
  'Ignored',
  'Replaced',
  'Unknown',
  'Merged',
] as const;

export type TaskAttemptState = (typeof attemptStates)[number];

/** The fields that identify a release: the pods of one pod template of a pool. */
export const releaseFields = {
  pool: z.string().describe("The WorkerPool of the worker's pod. Absent if it is unknown.").exactOptional(),
  revision: z.string().describe("The pod's label pod-template-hash. Absent if it is unknown.").exactOptional(),
  image: z.string().describe("The image of the pod's worker. Absent if it is unknown.").exactOptional(),
};

/** The fields of a TaskAttempt, without `apiVersion`, `kind` and `metadata`. */
export const taskAttemptSchema = z
  .strictObject({
    task: z.string().describe('The name of the task.'),
    taskId: z.string().describe("Celery's id of the task. It is the same for all attempts."),
    state: z
      .enum(attemptStates)
      .describe(
        'The state of the attempt. Retried: it failed and was sent again. Lost: its worker was lost while it ' +
          'ran. Unknown: it is no longer running, but its end was not recorded. Merged: it was a duplicate ' +
          '(spec.unique of the TaskQueue), so it did not run and got the outcome of an equal call.',
      ),
    queue: z.string().describe("The TaskQueue, or the queue's name in the broker if it has no TaskQueue."),
    retries: z.int().min(0).describe('How often the task was retried before this attempt.'),
    pod: z.string().describe('The pod that ran the attempt. Absent while the task is scheduled.').exactOptional(),
    ...releaseFields,
    startTime: z.iso.datetime().describe('When the attempt started.').exactOptional(),
    endTime: z.iso
      .datetime()
      .describe('When the attempt ended. For Lost or Unknown, when that was detected.')
      .exactOptional(),
    dueTime: z.iso.datetime().describe('When a scheduled task, or the retry of this attempt, is due.').exactOptional(),
    runSeconds: z
      .number()
      .describe('How long the attempt ran, or has run so far. Absent if it is unknown.')
      .exactOptional(),
    waitSeconds: z
      .number()
      .describe(
        'How long the task waited between becoming due and starting, also for its batch. Absent if it is unknown.',
      )
      .exactOptional(),
    waitEstimated: z
      .boolean()
      .describe(
        "True if waitSeconds is estimated from the age of the queue's oldest message, because messages have no " +
          'timestamp.',
      )
      .exactOptional(),
    batch: z
      .strictObject({
        size: z.int().min(1).describe('The number of calls when the batch was formed.'),
        limit: z.int().min(1).describe('The largest batch that the task allows.'),
        split: z.boolean().describe('True if the run of the whole batch failed, so that its calls ran again.'),
      })
      .describe('The batch in which the attempt began. Absent unless the task batches single calls.')
      .exactOptional(),
    error: z
      .string()
      .describe('The exception and the start of its message, or why the task was revoked.')
      .exactOptional(),
    mergedInto: z
      .string()
      .describe(
        'For a duplicate call that did not run (state Merged): the id of the equal task whose outcome it ' +
          'received.',
      )
      .exactOptional(),
    traceback: z
      .string()
      .describe('The end of the traceback, if it is still stored. Lists omit this field.')
      .exactOptional(),
    tracebackOf: z
      .string()
      .describe(
        'The id of the task that the field `traceback` comes from. Present only if that is another task, which ' +
          'failed with the same kind of error.',
      )
      .exactOptional(),
    workflow: z.string().describe('The Workflow that sent the task. Lists omit this field.').exactOptional(),
  })
  .describe(
    'One delivery of a task, from any client, to a worker of a pool. Use a task id as the name to get the ' +
      'latest attempt of that task.',
  );

export type TaskAttemptFields = z.output<typeof taskAttemptSchema>;
