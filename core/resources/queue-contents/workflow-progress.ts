// The schema of a WorkflowProgress in the data API: the live progress of a run. It is fresher than the Workflow's
// status, which is written only every few minutes for a long run.
import { z } from 'zod';
import { count } from '../scalar-schemas.ts';
import { stageStatusSchema } from '../workflow/workflow-status-rows.ts';

const text = (description: string) => z.string().describe(description);

/**
 * The fields of a WorkflowProgress, without the standard object fields. They mean the same as in a Workflow's status.
 */
export const workflowProgressSchema = z
  .strictObject({
    done: count().describe('Tasks that have ended.'),
    total: count().describe('All tasks that are known so far.'),
    running: count().describe('Tasks that are queued or running.'),
    failed: count().describe('Tasks that have failed.'),
    steps: z
      .array(
        z.strictObject({
          id: count().describe('The number of the step, as in status.steps of the Workflow.'),
          path: text('The path of the step in spec.'),
          name: text('The name that the step was given in spec.').exactOptional(),
          task: text('The name of the task.').exactOptional(),
          state: text('The state of the step.'),
          signal: text('For a wait: the name of its signal.').exactOptional(),
          pass: count().describe('For a repeat or a retried element: its latest pass, from 1.').exactOptional(),
          maxPasses: count()
            .describe('For a repeat or a retried element: how many passes it may have.')
            .exactOptional(),
          attempt: count().describe('How often the task was started again.').exactOptional(),
          taskId: text("Celery's id of the latest attempt.").exactOptional(),
          progress: text(
            'For a map: how many of its items, chunks or batches have finished, out of all, such as 17/200.',
          ).exactOptional(),
          failed: count().describe('For a map: how many of its items, chunks or batches failed.').exactOptional(),
          cancelled: count()
            .describe('For a map: how many of its items, chunks or batches were cancelled.')
            .exactOptional(),
        }),
      )
      .describe(
        'The current state of the steps, as status.steps of the Workflow would show it if it were written now.',
      ),
    stages: z
      .array(stageStatusSchema.omit({ queue: true }))
      .exactOptional()
      .describe('The current counts of the steps within maps, as in status.stages. Absent if the run has no map.'),
  })
  .describe(
    'The live progress of the run with the same name. The status of a long run is written only every few minutes.',
  );

export type WorkflowProgressFields = z.output<typeof workflowProgressSchema>;
