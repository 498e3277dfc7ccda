import type { Redis } from 'ioredis';
import { BrokerKeys } from '../broker-keys.ts';
import type { OperatorBroker } from '../operator-broker.ts';
import type { QueueContents } from '../queue-contents.ts';
import { countMessages, dropMessages } from '../redis/queue-backlog.ts';
import { deadLettersIn } from '../redis/redis-contents.ts';
import type { AmqpTransport } from './amqp-transport.ts';

export interface RabbitContentsPorts {
  readonly transport: Pick<AmqpTransport, 'waiting' | 'purge'>;
  readonly books: Pick<OperatorBroker, 'contentsOf'>;
  /** The Redis of the books. */
  readonly client: Redis;
  readonly prefix: string;
}

/**
 * What lies in a queue of RabbitMQ. Parked, returned and scheduled messages wait in Redis, and only those can be read. Dead
 * letters are in Redis.
 */
export function contentsOnRabbit(
  { transport, books, client, prefix }: RabbitContentsPorts,
  queue: string,
): QueueContents {
  const keys = new BrokerKeys(prefix);
  const { waiting: returned, parked } = books.contentsOf(queue);
  const unparked = [keys.unparked(queue)];
  // In the order in which messages return to RabbitMQ, so that none is missed.
  const countInRedis = async (): Promise<number> => (await returned.count()) + (await countMessages(client, unparked));
  return {
    waiting: {
      count: async () => {
        const [inRedis, inRabbit] = await Promise.all([countInRedis(), transport.waiting([queue])]);
        return inRedis + (inRabbit.get(queue) ?? 0);
      },
      countScheduled: () => returned.countScheduled(),
      readScheduled: (most) => returned.readScheduled(most),
      search: (order, from) => returned.search(order, from),
      purge: async () => {
        await transport.purge(queue);
        await returned.purge();
        await dropMessages(client, unparked);
      },
    },
    parked: {
      keys: () => parked.keys(),
      cycles: () => parked.cycles(),
      // What is in the lists of Redis is on its way into the lines, or back to RabbitMQ.
      count: async () => {
        const [count, inRedis] = [await parked.count(), await countInRedis()];
        if (count === undefined && inRedis === 0) return undefined;
        return { merged: 0, isFull: false, ...count, parked: inRedis };
      },
    },
    // The leading operator sends the list `back` to RabbitMQ (`LeftMessages`).
    dead: deadLettersIn(client, keys.dead(queue), () => ({ list: keys.back, bell: undefined, routingKey: queue })),
  };
}
