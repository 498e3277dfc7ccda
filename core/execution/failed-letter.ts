import { endOf } from '../attempts/attempt-end.ts';
import { replacesHeader } from '../attempts/attempt-note.ts';
import { mergedHeader } from '../celery/merged-call.ts';
import { keyHeader, type TaskMessage } from '../celery/task-message.ts';
import type { EndOutcome } from './outcome.ts';

/** The reason of a dead letter whose task failed. */
export const failedReason = 'Failed';

export interface LetterCause {
  readonly reason: string;
  readonly message: string;
  /** If true, a broker keeps the letter only for a queue with `keptFailures`. */
  readonly needsKeepFailed?: boolean;
}

/**
 * The dead letter for a task that has failed for good. A task of a Workflow gets none, because the Workflow would not see
 * another result. Nor does a merged call: its survivor has one. An unknown task has never run, so its message is kept in
 * any queue. `python/arpeggio_launcher/failed_messages.py` does the same.
 */
export function failedLetterOf({ headers }: TaskMessage, outcome: EndOutcome): LetterCause | undefined {
  if (headers.has(keyHeader) || headers.has(replacesHeader) || headers.has(mergedHeader)) return undefined;
  const message = endOf(outcome, { isRetried: false, nowMs: 0 }).error ?? '';
  return { reason: failedReason, message, needsKeepFailed: outcome.kind !== 'NotRegistered' };
}
