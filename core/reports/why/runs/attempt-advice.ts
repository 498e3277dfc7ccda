// Advice for a failed attempt whose error says too little by itself. Celery's `NotRegistered` means that the worker
// does not know the task.
import type { TaskAttemptFields } from '#core/resources/queue-contents/task-attempt.ts';
import { describeNotRegistered } from '#core/runs/workflow/status/failure-text.ts';
import { preforkAdviceFor } from '../pools/prefork-advice.ts';

/** Returns what the user should check, or undefined if there is no advice for this error. */
export function adviceFor({
  task,
  pool,
  error = '',
}: Pick<TaskAttemptFields, 'task' | 'pool' | 'error'>): string | undefined {
  // A task that looks up another, unregistered task raises the same error, but with the other task's name.
  if (error !== `NotRegistered('${task}')` && error !== 'NotRegistered()') return preforkAdviceFor(error);
  return (
    `${describeNotRegistered(task, pool).replace(/[^?]$/, '$&.')} If the module is in the image, check that the app ` +
    'imports it, and that the task is sent to the right queue'
  );
}
