// The schema of a TaskWorker in the data API: a worker pod, and the tasks that it is running now.
import { z } from 'zod';
import { releaseFields } from './task-attempt.ts';

const running = z.strictObject({
  attempt: z.string().describe('The name of the TaskAttempt.'),
  task: z.string().describe('The name of the task.'),
  taskId: z.string().describe("Celery's id of the task."),
  queue: z.string().describe('The TaskQueue.'),
  startTime: z.iso.datetime().describe("When it began, by the worker's clock."),
  runSeconds: z.number().describe('How long it has run so far.'),
});

/** The fields of a TaskWorker, without `apiVersion`, `kind` and `metadata`. */
export const taskWorkerSchema = z
  .strictObject({
    ...releaseFields,
    lastHeardTime: z.iso.datetime().describe('When the operator last read a note of it. An idle worker writes none.'),
    ended: z.int().min(0).describe('Attempts that ended in this pod.'),
    failed: z.int().min(0).describe('Those that failed for good or were rejected.'),
    running: z.array(running).describe('The attempts that it runs now, the oldest first.'),
  })
  .describe('A worker of a pool that has begun a task, and the tasks that it runs now. It has the name of its pod.');

export type TaskWorkerFields = z.output<typeof taskWorkerSchema>;
