// Decides what happens to the messages that Redis lists for a dead Celery worker, when RabbitMQ is the broker. RabbitMQ
// itself redelivers the unacknowledged ones. For each of those, Redis stores only the headers that record the worker's
// death, and the next worker adds them to the redelivered message.
import { entries, objectOf } from '#core/base/json-span.ts';
import { markLost } from '#core/celery/headers/redelivery.ts';
import { parseTag } from '../../delivery-tag.ts';
import type { RequeuePorts } from './requeue-in-flight.ts';
import { messageInEntry, requeueMoveOf, type LostMessage, type RequeueMove } from './requeue-target.ts';

/** The suffix of a tag whose message the worker has acknowledged, so that RabbitMQ no longer has it. */
const ACKNOWLEDGED_SUFFIX = '!';

/**
 * A message that the worker had already acknowledged must be published to RabbitMQ again. A message that came from a
 * per-key queue in Redis is recognized by the format of its tag, and is requeued to its Redis list.
 */
export function requeueMovesOnRabbit({ keys, lists }: RequeuePorts): (lost: LostMessage, tag: string) => RequeueMove {
  return (lost, tag) => {
    if (parseTag(tag) !== undefined) return requeueMoveOf(lost, { keys, lists });
    const { entry, loss, queue } = lost;
    const original = messageInEntry(entry);
    const text = (loss === undefined ? undefined : markLost(original, loss)) ?? original;
    return tag.endsWith(ACKNOWLEDGED_SUFFIX)
      ? [keys.toRepublish, '', text]
      : [keys.lost(tag), '', arpeggioHeaders(text, queue)];
  };
}

/** Names the queue, because a message with the same id may be redelivered in another one (`copies.lua`). */
function arpeggioHeaders(text: string, queue: string): string {
  const headers = entries(entries(text)?.get('headers') ?? '') ?? new Map<string, string>();
  const own = [...headers].filter(([name]) => name.startsWith('arpeggio_'));
  return objectOf(new Map([...own, ['arpeggio_lost_from', JSON.stringify(queue)]]));
}
