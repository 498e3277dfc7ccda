// Implements `kubectl arpeggio why` for a task that no longer waits in a queue: says what happened to it, from its
// latest recorded attempt or its stored result.
import type { TaskAttemptFields, TaskAttemptState } from '#core/resources/queue-contents/task-attempt.ts';
import type { TaskResultFields } from '#core/resources/queue-contents/task-result.ts';
import { adviceFor } from '../runs/attempt-advice.ts';
import { shellQuote } from '../suggested-commands.ts';
import type { Why } from '../why.ts';

const stateTexts: Readonly<Record<TaskAttemptState, string>> = {
  Scheduled: 'is scheduled',
  Running: 'is running',
  Succeeded: 'succeeded',
  Failed: 'failed',
  Retried: 'was retried',
  Lost: 'lost its worker',
  Revoked: 'was revoked',
  Rejected: 'was rejected',
  Requeued: 'was requeued',
  Ignored: 'raised Ignore',
  Replaced: 'replaced itself',
  Merged: 'was merged as a duplicate',
  Unknown: 'ended with an unknown outcome',
};

/** Describes the latest attempt of a task. */
export function whyAttempt(attempt: TaskAttemptFields, namespace: string): Why {
  const { task, taskId, state, pod, endTime, error, mergedInto } = attempt;
  const where = `${pod === undefined ? '' : ` in pod ${pod}`}${endTime === undefined ? '' : ` at ${endTime}`}`;
  const into = mergedInto === undefined ? '' : ` into ${mergedInto}, and received that task's result`;
  const sentence = [`${task} ${taskId} ${stateTexts[state]}${into}${where}`, error, adviceFor(attempt)]
    .filter((part) => part !== undefined)
    .join(': ');
  if (state === 'Succeeded') return { sentence };
  return {
    sentence,
    command: `kubectl arpeggio tasks show ${shellQuote(mergedInto ?? taskId)} -n ${namespace}`,
  };
}

/** Describes a task that has a result although no pool started it, such as the body of a chord whose member failed. */
export function whyResult(id: string, { state, error }: TaskResultFields): Why {
  return { sentence: `the stored result of task ${id} is ${state}${error === undefined ? '' : `: ${error}`}` };
}

/**
 * The explanation for a task that was not found. Stray queues are searched only in Redis, and not always all of them.
 */
export const taskNotFoundText =
  'the task is not waiting in any TaskQueue and has no stored result: it may be in a queue that has no ' +
  'TaskQueue and could not be searched, a worker may have prefetched it, it may be running on a worker outside ' +
  'the pools, or it may have ended too long ago';
