// The schema of a WorkflowTask in the data API: the state of one task of a Workflow. A map has one for each member.
import { z } from 'zod';
import { count, timestamp } from '../scalar-schemas.ts';
import { ranImageSchema } from '../workflow/releases.ts';
import { itemPath } from '../workflow/workflow-status-rows.ts';

const text = (description: string) => z.string().describe(description);

const mapItemViewSchema = z
  .strictObject({
    index: count().describe('The index of the item in the list of its map, starting at 0.'),
    value: text('The item as JSON text. Absent if it is not known. A long text ends in ….').exactOptional(),
  })
  .describe('An item of a map.');

export type MapItemView = z.output<typeof mapItemViewSchema>;

/** The fields of a WorkflowTask, without the standard object fields. They mean the same as in a Workflow's status. */
export const workflowTaskSchema = z
  .strictObject({
    workflow: text('The name of the Workflow.'),
    step: count().describe("The number of the task's step, as in the status of the Workflow."),
    path: text('The path of the task in spec, such as spec.chain[2].group[0].'),
    name: text('The name that the step was given in spec.').exactOptional(),
    task: text('The name of the task.'),
    member: count().describe("In a map: the index of the task's item, chunk or batch.").exactOptional(),
    itemPath: itemPath(),
    pass: count()
      .describe('Inside a repeat or a retried element: the pass of the innermost one, from 1.')
      .exactOptional(),
    // Not named `items`, because kubectl treats an object with that field as a list.
    failedItems: z
      .array(mapItemViewSchema)
      .describe('For a failed task inside a map: its item, or all items of its chunk or batch.')
      .exactOptional(),
    state: text(
      'The state of the task: Waiting, Scheduled, Held, Queued, Running, Retrying, Succeeded, Failed, ' +
        'Continued, Lost, PassedOver, Skipped or Cancelled. For their meanings, see kubectl explain ' +
        'workflow.status.steps.state.',
    ),
    attempt: count().describe('How often the task was started again. It is 0 for the first attempt.'),
    taskId: text("Celery's id of the latest attempt. Absent for a task that was never sent.").exactOptional(),
    dueAt: timestamp()
      .describe(
        'When the task became due or will become due. A task is due when the steps that it depends on have ' +
          'ended and any delay has passed.',
      )
      .exactOptional(),
    startedAt: timestamp()
      .describe("When a worker began the task's latest attempt. Absent if that is not known.")
      .exactOptional(),
    runSeconds: z
      .number()
      .describe(
        "How long the task's latest attempt ran. Absent until the attempt has ended, or if the time is not known.",
      )
      .exactOptional(),
    finishedAt: timestamp().describe('When the task ended, successfully or not.').exactOptional(),
    queue: text('The TaskQueue to which the task is sent.').exactOptional(),
    pool: text('The WorkerPool of the worker that runs or ran the task.').exactOptional(),
    worker: text(
      'The pod that runs or ran the task, for kubectl logs. A worker outside WorkerPools may appear with its nodename. Absent while it is not known.',
    ).exactOptional(),
    images: z
      .array(ranImageSchema)
      .describe("The images on which the task's step ran, with all its members and attempts. Absent if none is known.")
      .exactOptional(),
    errorType: text('For a failed task: the type of the error, such as ValueError.').exactOptional(),
    errorMessage: text(
      'For a failed task: the message of the error. A long text is truncated and ends in …. It is shorter in a ' +
        'list than when you get one object by name.',
    ).exactOptional(),
    result: text(
      'What the task returned, as JSON text. Absent if the result store no longer has it. Lists leave this field out, and a long text ends in ….',
    ).exactOptional(),
    traceback: text("The worker's traceback of the error. Lists leave this field out.").exactOptional(),
  })
  .describe('A task of a Workflow. A map has one WorkflowTask for each of its items, chunks or batches.');

export type WorkflowTaskFields = z.output<typeof workflowTaskSchema>;
