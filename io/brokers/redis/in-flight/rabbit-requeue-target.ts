// Decides where the entries of a dead Celery worker's unacked set (the Redis keys of its unacknowledged messages) go
// when RabbitMQ is the broker. RabbitMQ requeues unacknowledged messages itself, so for those Redis stores only what
// happened to the task, for the worker that gets it next.
import { entries, objectOf } from '#core/base/json-span.ts';
import { markLost } from '#core/celery/headers/redelivery.ts';
import { parseTag } from '../../delivery-tag.ts';
import type { RequeuePorts } from './requeue-in-flight.ts';
import { messageInEntry, requeueMoveOf, type LostMessage, type RequeueMove } from './requeue-target.ts';

/** The suffix of a tag whose message the worker has acknowledged, so that RabbitMQ no longer has it. */
const ACKNOWLEDGED_SUFFIX = '!';

/**
 * A message that RabbitMQ no longer has must be republished. One from a per-key queue has a tag as on Redis, and is
 * requeued as it would be there.
 */
export function requeueMovesOnRabbit({ keys, lists }: RequeuePorts): (lost: LostMessage, tag: string) => RequeueMove {
  return (lost, tag) => {
    if (parseTag(tag) !== undefined) return requeueMoveOf(lost, { keys, lists });
    const { entry, loss } = lost;
    const original = messageInEntry(entry);
    const text = (loss === undefined ? undefined : markLost(original, loss)) ?? original;
    return tag.endsWith(ACKNOWLEDGED_SUFFIX)
      ? [keys.toRepublish, '', text]
      : [keys.lost(tag), '', arpeggioHeaders(text)];
  };
}

function arpeggioHeaders(text: string): string {
  const headers = entries(entries(text)?.get('headers') ?? '') ?? new Map<string, string>();
  return objectOf(new Map([...headers].filter(([name]) => name.startsWith('arpeggio_'))));
}
