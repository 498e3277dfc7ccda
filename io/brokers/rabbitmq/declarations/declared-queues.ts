// Declares RabbitMQ queues as their TaskQueues specify, and records which queues are full. The declarations are stored
// in Redis, so that a worker that finds a queue deleted recreates it the same way, even when no operator runs.
import type { Redis } from 'ioredis';
import { queueOutageText } from '#core/reports/why/queues/unavailable-queue.ts';
import { writeBounded } from '../../../redis/full-redis.ts';
import { BrokerUnavailable } from '../../broker.ts';
import { BrokerKeys } from '../../broker-keys.ts';
import { withBrokerErrors } from '../../redis/broker-errors.ts';
import type { AmqpPublication, AmqpTransport, Fate, QueueWish } from '../amqp/amqp-transport.ts';
import type { SenderPorts } from '../reliable-sender.ts';

/** How long a queue counts as full after it has refused a message. The publisher retries sooner than that. */
const FULL_SECONDS = 15;

export interface DeclaredQueuesPorts {
  readonly transport: Pick<AmqpTransport, 'publish' | 'prepare' | 'compare' | 'bind' | 'readQueues'>;
  /** The Redis that has the in-flight records. */
  readonly client: Redis;
  readonly prefix: string;
}

/** Methods throw `BrokerUnavailable`. */
export class DeclaredQueues implements SenderPorts {
  readonly #transport: DeclaredQueuesPorts['transport'];
  readonly #client: Redis;
  readonly #keys: BrokerKeys;

  constructor({ transport, client, prefix }: DeclaredQueuesPorts) {
    this.#transport = transport;
    this.#client = client;
    this.#keys = new BrokerKeys(prefix);
  }

  /**
   * Stores the declaration, declares the queue, and says how an existing queue differs. Without special settings, any
   * existing queue is accepted.
   */
  async declare(declaration: QueueWish): Promise<string | undefined> {
    const { queue, ...wished } = declaration;
    const { queueDeclarations } = this.#keys;
    const text = JSON.stringify(wished);
    await withBrokerErrors(
      writeBounded(this.#client, [
        text === '{}' ? ['HDEL', queueDeclarations, queue] : ['HSET', queueDeclarations, queue, text],
      ]),
    );
    await this.#transport.prepare(declaration);
    const { bindings: _bindings, ...settings } = wished;
    return JSON.stringify(settings) === '{}' ? undefined : this.#transport.compare(declaration);
  }

  async prepare({ queue }: Pick<QueueWish, 'queue'>): Promise<void> {
    const stored = await withBrokerErrors(this.#client.hget(this.#keys.queueDeclarations, queue));
    const declaration = { ...(JSON.parse(stored ?? '{}') as Omit<QueueWish, 'queue'>), queue };
    await this.#transport.prepare(declaration);
    // The TaskQueue controller may never see that the queue was missing.
    if (declaration.bindings !== undefined) await this.#transport.bind(declaration);
  }

  publish(messages: readonly AmqpPublication[]): Promise<readonly Fate[]> {
    return this.#transport.publish(messages);
  }

  /** RabbitMQ gives no reason for a refusal, so a queue is marked as full unless it turns out to be unavailable. */
  readonly explainRefusal = async (queue: string): Promise<BrokerUnavailable | undefined> => {
    const outage = (await this.#transport.readQueues([queue])).outages.get(queue);
    if (outage !== undefined) return new BrokerUnavailable(queueOutageText(queue, outage), { isOfOneQueue: true });
    this.#client.set(this.#keys.full(queue), '1', 'EX', FULL_SECONDS).catch(() => undefined);
    return undefined;
  };

  /** Returns the queues that recently refused a message because they are full. */
  async findFull(queues: readonly string[]): Promise<ReadonlySet<string>> {
    if (queues.length === 0) return new Set();
    const flags = await withBrokerErrors(this.#client.mget(queues.map((queue) => this.#keys.full(queue))));
    return new Set(queues.filter((_queue, index) => flags[index] != null));
  }
}
