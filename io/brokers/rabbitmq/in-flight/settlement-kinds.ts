// Classifies a worker's settlements (what it stores and publishes after a task), to decide whether a copy of the
// message that RabbitMQ redelivers later may run.

/** Whether the settlement neither publishes a message nor stores a result. */

import { failedReason } from '#core/execution/failed-dead-letter.ts';
import type { Settlement } from '../../broker.ts';

export function isAckOnly({ publications, results }: Settlement): boolean {
  return publications.length === 0 && results.length === 0;
}

/**
 * A user may send a dead letter again, so its message must not be recorded as ended. The exception is a failed task,
 * whose dead letter comes back as a new call that no such record blocks.
 */
export function dropsLaterCopies({ deadLetters }: Settlement): boolean {
  return deadLetters.every(({ reason }) => reason === failedReason);
}
