// Texts for the dashboard's section with a task's result or traceback: its title, and the explanation for users who may
// not read results.
import type { TaskResultFields } from '#core/resources/queue-contents/task-result.ts';

/** Explains what the `view` role may see. The manual contains the same sentences. */
export const viewRoleExplanation =
  'Reading stored results, tracebacks and the values that an app sent requires the ClusterRole "edit". With ' +
  '"view", you can read errors, the arguments and small result of a Workflow that somebody applied, and the logs ' +
  'of pods, where Celery also writes results.';

const unfinishedStates: ReadonlySet<string | undefined> = new Set([
  'Waiting',
  'Scheduled',
  'Held',
  'Queued',
  'Running',
  'Retrying',
]);

/** Whether a task in this state has not ended yet. */
export function isUnfinishedState(state: string | undefined): boolean {
  return unfinishedStates.has(state);
}

const failedStates: ReadonlySet<string | undefined> = new Set(['Failed', 'Lost', 'Continued', 'Retried', 'Rejected']);

/**
 * The title of the section with a task's stored result. Until the result has loaded, the task's state determines it.
 */
export function outcomeTitle(
  stored: Pick<TaskResultFields, 'traceback' | 'error'> | undefined,
  state: string | undefined,
  isShownAbove: boolean,
): string {
  const hasTraceback = stored === undefined ? failedStates.has(state) : stored.traceback !== undefined;
  if (hasTraceback) return isShownAbove ? 'Whole traceback' : 'Traceback';
  return stored?.error === undefined ? 'Result' : 'Error';
}
