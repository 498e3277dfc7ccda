// Merges the live progress of a run, which the data API reads from Redis, into the status of its Workflow.
import { defined } from '#core/base/defined.ts';
import type { WorkflowProgressFields } from '#core/resources/queue-contents/workflow-progress.ts';
import type { StepStatus, WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';

/**
 * Whether status can lag behind in this state. In other states either no task ends, or status is written immediately.
 */
export function isInProgress(state: string | undefined): boolean {
  return state === 'Running' || state === 'Suspended';
}

/** Returns the status, which can be minutes old, with the current counts and steps. */
export function withProgress(
  status: WorkflowStatus,
  { done, total, running, failed, steps, stages }: WorkflowProgressFields,
): WorkflowStatus {
  const written = new Map(status.steps?.map((row) => [row.path, row]));
  const queues = new Map(status.stages?.map(({ id, queue }) => [id, queue]));
  return {
    ...status,
    ...defined({ stages: stages?.map((stage) => ({ ...stage, ...defined({ queue: queues.get(stage.id) }) })) }),
    done,
    total,
    running,
    failed,
    steps: steps.map((current) => mergeStep(written.get(current.path), current as StepStatus)),
  };
}

/**
 * Only status has a task's worker and reported progress. They remain valid while the task id and state are unchanged.
 */
function mergeStep(written: StepStatus | undefined, current: StepStatus): StepStatus {
  if (written?.state === current.state && written.taskId === current.taskId) return { ...written, ...current };
  return { ...current, ...(written?.queue === undefined ? {} : { queue: written.queue }) };
}
