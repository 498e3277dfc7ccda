import { endOf } from '../attempts/attempt-end.ts';
import { replacesHeader } from '../attempts/attempt-note.ts';
import { mergedHeader } from '../celery/merged-call.ts';
import { keyHeader, type TaskMessage } from '../celery/task-message.ts';
import type { EndOutcome } from './outcome.ts';

/** The reason of a dead letter whose task failed. A broker keeps it only for a queue with `keptFailures`. */
export const failedReason = 'Failed';

/**
 * The dead letter for a task that has failed for good. A task of a Workflow gets none, because the Workflow would not see
 * another result. Nor does a merged call: its survivor has one. `python/arpeggio_launcher/failed_messages.py` does the same.
 */
export function failedLetterOf(
  { headers }: TaskMessage,
  outcome: EndOutcome,
): { readonly reason: string; readonly message: string } | undefined {
  if (headers.has(keyHeader) || headers.has(replacesHeader) || headers.has(mergedHeader)) return undefined;
  return { reason: failedReason, message: endOf(outcome, { isRetried: false, nowMs: 0 }).error ?? '' };
}
