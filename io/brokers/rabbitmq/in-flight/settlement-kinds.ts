// Classifies a worker's settlements (what it stores and publishes after a task), to decide whether a copy of the
// message that RabbitMQ redelivers later may run.

/** Whether the settlement neither publishes a message nor stores a result. */

import { failedReason } from '#core/tasks/execution/failed-dead-letter.ts';
import type { Settlement } from '../../broker.ts';

export function isAckOnly({ publications, results }: Settlement): boolean {
  return publications.length === 0 && results.length === 0;
}

/**
 * Whether the task is recorded as ended, so that later copies of its message are dropped. It is not if the message
 * became a dead letter, because a user may send that again, and it would look like a copy. The dead letter of a failed
 * task is the exception: it gets a new identity when it is sent again.
 */
export function dropsLaterCopies({ deadLetters }: Settlement): boolean {
  return deadLetters.every(({ reason }) => reason === failedReason);
}
