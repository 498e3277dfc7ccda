import { entries, objectOf } from '#core/base/json-span.ts';
import { markLost } from '#core/celery/redelivery.ts';
import { parseTag } from '../delivery-tag.ts';
import type { HandBackPorts } from './hand-back-held.ts';
import { heldText, restoration, type LostMessage, type Move } from './restoration.ts';

/** At the end of a tag: the worker has acknowledged the message, so RabbitMQ no longer has it. */
const RELEASED = '!';

/**
 * Where a Celery worker's entry goes when the worker is gone and RabbitMQ is the broker. RabbitMQ has returned the message
 * itself, so only what happened to its task is kept, for the worker that gets it next. A message that RabbitMQ no longer
 * has is to be sent again. One from the lines of its queue has a tag as on Redis, and returns as it would there.
 */
export function returnedByRabbit({ keys, lists }: HandBackPorts): (lost: LostMessage, tag: string) => Move {
  return (lost, tag) => {
    if (parseTag(tag) !== undefined) return restoration(lost, { keys, lists });
    const { entry, loss } = lost;
    const held = heldText(entry);
    const text = (loss === undefined ? undefined : markLost(held, loss)) ?? held;
    return tag.endsWith(RELEASED) ? [keys.back, '', text] : [keys.lost(tag), '', ownHeaders(text)];
  };
}

function ownHeaders(text: string): string {
  const headers = entries(entries(text)?.get('headers') ?? '') ?? new Map<string, string>();
  return objectOf(new Map([...headers].filter(([name]) => name.startsWith('arpeggio_'))));
}
