// Maps a message's destination (queue and priority) to Redis keys: the list that gets the message, and the wake-up list
// of its queue, on which idle workers block.
import { celeryPriority } from '#core/celery/celery-priority.ts';
import type { Destination } from '#core/runs/workflow/state/destination.ts';
import { BrokerKeys } from '../broker-keys.ts';
import type { QueueAddress } from '../operator-broker.ts';
import type { OutboxEntry } from '../outbox-entry.ts';
import type { QueueLists } from './queue-lists.ts';
import type { PushedMessage } from './redis-broker.ts';

export interface RedisQueues {
  readonly db: number;
  /** The connection's `keyPrefix`, `''` for none. */
  readonly prefix: string;
  readonly lists: Pick<QueueLists, 'listFor' | 'listForCelery'>;
}

/** Returns a function that resolves destinations for one connection. */
export function addressesOf({ db, prefix, lists }: RedisQueues): (destination: Destination) => QueueAddress {
  const keys = new BrokerKeys(prefix);
  return ({ queue, priority, isForCelery }) => {
    const number = celeryPriority(priority);
    const list = isForCelery ? lists.listForCelery(queue, number) : lists.listFor(queue, number);
    return { db, list, bell: keys.wakeList(queue) };
  };
}

/** Resolves an outbox entry to the keys of the broker that it goes to. */
export function pushedMessage(
  { destination, message }: OutboxEntry,
  addressOf: (destination: Destination) => QueueAddress,
): PushedMessage {
  const { list, bell } = 'list' in destination ? destination : addressOf(destination);
  return { list, bell, message };
}
