// Publishes Celery's monitoring events, which tools such as Flower read, over Redis pub/sub.
import { randomUUID } from 'node:crypto';
import type { Redis } from 'ioredis';
import { encodeEvent, encodeTaskEvents, eventExchange, type CeleryEvent } from '#core/celery/control/event.ts';
import { BrokerUnavailable } from '../../broker.ts';
import { BrokerKeys } from '../../broker-keys.ts';
import { withBrokerErrors } from '../broker-errors.ts';

export interface RedisEventsOptions {
  readonly client: Redis;
  /** The broker's database. */
  readonly db: number;
  readonly prefix: string;
}

/**
 * Events are lost while there is no connection, as kombu's are when nobody subscribes. All methods throw
 * `BrokerUnavailable`.
 */
export class RedisEvents {
  readonly #options: RedisEventsOptions;

  constructor(options: RedisEventsOptions) {
    this.#options = options;
  }

  async publish(event: CeleryEvent): Promise<void> {
    await this.#publish(encodeEvent(event, randomUUID()));
  }

  /** Publishes task events in one message. Resolves to the number of subscribers. */
  publishAll(events: readonly CeleryEvent[]): Promise<number> {
    return this.#publish(encodeTaskEvents(events, randomUUID()));
  }

  async #publish({ routingKey, text }: ReturnType<typeof encodeEvent>): Promise<number> {
    const { client, db, prefix } = this.#options;
    // Without a connection the client would queue the command, and the events would arrive late and all at once.
    if (client.status !== 'ready') throw new BrokerUnavailable('Redis is not connected');
    return withBrokerErrors(client.publish(new BrokerKeys(prefix).channel(db, `${eventExchange}/${routingKey}`), text));
  }
}
