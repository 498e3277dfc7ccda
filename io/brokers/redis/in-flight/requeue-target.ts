// Decides where a dead worker's in-flight message goes, and whether it is marked as a possible cause of the death.
// `requeue-in-flight.ts` then moves it.
import { elements } from '#core/base/json-span.ts';
import { markLost, type Loss } from '#core/celery/headers/redelivery.ts';
import { decodeString } from '#core/celery/signature.ts';
import type { BrokerKeys } from '../../broker-keys.ts';
import { messagePriority } from '../../message-text.ts';
import type { QueueLists } from '../queue-lists.ts';

/** The list that a message goes to, the wake-up list to push to, and the message's text. */
export type RequeueMove = readonly [list: string, bell: string, text: string];

/** A message that a dead worker had claimed. */
export interface LostMessage {
  /** Its entry in kombu's key `unacked`. */
  readonly entry: string;
  readonly queue: string;
  /** Undefined if the task had not started. The message is then requeued unchanged. */
  readonly loss: Loss | undefined;
}

/**
 * A message goes back to the list of its priority, with the loss recorded. A text that is not a message goes to the
 * dead letters, since it would fail forever.
 */
export function requeueMoveOf(
  { entry, queue, loss }: LostMessage,
  { keys, lists }: { readonly keys: BrokerKeys; readonly lists: QueueLists },
): RequeueMove {
  const original = messageInEntry(entry);
  const text = loss === undefined ? original : markLost(original, loss);
  if (text !== undefined) return [lists.listFor(queue, messagePriority(text)), keys.wakeList(queue), text];
  return [
    keys.deadLetters(queue),
    '',
    JSON.stringify({
      reason: 'NotJson',
      message: 'the message is not a JSON object',
      at: new Date().toISOString(),
      text: original,
    }),
  ];
}

/** The message in an entry of kombu's key `unacked`. A text that is not a JSON object is stored there as a string. */
export function messageInEntry(entry: string): string {
  const original = elements(entry)?.[0];
  return original === undefined ? entry : (decodeString(original) ?? original);
}
