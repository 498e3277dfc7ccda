// Decides whether the message of a task that has finally failed becomes a dead letter, which a user can inspect and
// send again.
import { attemptEndOf } from '../attempts/attempt-end.ts';
import { replacesHeader } from '../attempts/attempt-event.ts';
import { mergedHeader } from '#core/celery/headers/merged-call.ts';
import { keyHeader, type TaskMessage } from '#core/celery/task-message.ts';
import type { EndOutcome } from './outcome.ts';

/** The reason of a dead letter whose task failed. */
export const failedReason = 'Failed';

export interface DeadLetterCause {
  readonly reason: string;
  readonly message: string;
  /** If true, the broker keeps the dead letter only for a queue with `keptFailures`. */
  readonly needsKeepFailed?: boolean;
  readonly hasRunErrbacks?: boolean;
}

/**
 * A task of a Workflow gets no dead letter, because the Workflow would not see another result. Nor does a duplicate,
 * because its primary has one.
 */
function isKeepable({ headers }: TaskMessage): boolean {
  return !headers.has(keyHeader) && !headers.has(replacesHeader) && !headers.has(mergedHeader);
}

/**
 * An unregistered task has never run, so its message is kept in any queue.
 * `python/arpeggio_launcher/dead_letters/failed_messages.py` does the same.
 */
export function failedDeadLetterOf(message: TaskMessage, outcome: EndOutcome): DeadLetterCause | undefined {
  if (!isKeepable(message)) return undefined;
  const error = attemptEndOf(outcome, { isRetried: false, nowMs: 0 }).error ?? '';
  if (outcome.kind === 'NotRegistered') return { reason: failedReason, message: error, needsKeepFailed: false };
  return withErrbacksOf(message, { reason: failedReason, message: error, needsKeepFailed: true });
}

export function withErrbacksOf(message: TaskMessage, cause: DeadLetterCause): DeadLetterCause {
  return hasErrbacks(message) ? { ...cause, hasRunErrbacks: true } : cause;
}

/** Whether a failure of the task starts errbacks: its own, or those of a chord that waits for it or for its chain. */
export function hasErrbacks({ embed }: TaskMessage): boolean {
  const chords = [embed.chord ?? '', ...embed.chain.filter((step) => step.includes('"chord":'))];
  return embed.errbacks.length > 0 || chords.some((text) => text.includes('"link_error"'));
}
