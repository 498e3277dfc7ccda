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
  pool: z.string().describe('The WorkerPool. Absent if it is unknown.').exactOptional(),
  revision: z.string().describe("The pod's label pod-template-hash. Absent if it is unknown.").exactOptional(),
  image: z.string().describe("The image of the pod's worker. Absent if it is unknown.").exactOptional(),
};

/** The fields of a TaskAttempt, without `apiVersion`, `kind` and `metadata`. */
export const taskAttemptSchema = z
  .strictObject({
    task: z.string().describe('The name of the task.'),
    taskId: z.string().describe("Celery's id of the task. All its attempts have the same."),
    state: z
      .enum(attemptStates)
      .describe(
        'Retried: it failed and was sent again. Lost: its worker went while it ran. Unknown: it no longer runs, and the note about its end is missing. Merged: it did not run, and got the outcome of an equal call.',
      ),
    queue: z.string().describe('The TaskQueue, or the name in the broker if no TaskQueue has it.'),
    retries: z.int().min(0).describe('How often the task was retried before this attempt.'),
    pod: z.string().describe('The pod that ran it. Absent while it is scheduled.').exactOptional(),
    ...releaseFields,
    startTime: z.iso.datetime().describe("When it began, by the worker's clock.").exactOptional(),
    endTime: z.iso
      .datetime()
      .describe('When it ended. If it is Lost or Unknown, when that was noticed.')
      .exactOptional(),
    dueTime: z.iso.datetime().describe('When a scheduled task is due, or the retry of this attempt.').exactOptional(),
    runSeconds: z.number().describe('How long it ran, or has run so far. Absent if it is unknown.').exactOptional(),
    waitSeconds: z.number().describe('How long it was due before it began. Absent if it is unknown.').exactOptional(),
    waitEstimated: z
      .boolean()
      .describe("True if waitSeconds is the age of the queue's oldest message at that time: messages carry no time.")
      .exactOptional(),
    error: z.string().describe('The exception and the start of its message, or why it was revoked.').exactOptional(),
    mergedInto: z.string().describe('If it is Merged: the id of the task whose outcome it got.').exactOptional(),
    traceback: z
      .string()
      .describe('The end of the traceback. Only when one attempt is read, and only while it is kept.')
      .exactOptional(),
    tracebackOf: z
      .string()
      .describe('Set if the traceback is that of another task with the same kind of error: the id of that task.')
      .exactOptional(),
    workflow: z.string().describe('The Workflow that sent the task. Only when one attempt is read.').exactOptional(),
  })
  .describe(
    'One delivery of a task to a worker of a pool, whoever sent it. The id of a task is also accepted as a name, and gives its latest attempt.',
  );

export type TaskAttemptFields = z.output<typeof taskAttemptSchema>;
