// The client's broker transport. Like a Celery client, it publishes messages to Redis or RabbitMQ and reads results
// from Redis. Canvases go to a queue that the operator reads, or directly to the workers if they are small.
import { revokeRequest } from '#core/celery/control/control-message.ts';
import { resultKeyPrefixesOf } from '#core/celery/results/result-key.ts';
import { resultKeyPrefix } from '#core/celery/results/result-meta.ts';
import { parseConnection, type Connection } from '#core/connection/connection.ts';
import { RedisKeyQueues } from '#io/brokers/keyed-queues/redis-key-queues.ts';
import { QueueLists } from '#io/brokers/redis/queue-lists.ts';
import { RedisBroker } from '#io/brokers/redis/redis-broker.ts';
import { RedisResultStore } from '#io/results/redis/redis-result-store.ts';
import type { BrokerOptions } from '../client-options.ts';
import { parseStoredResult } from '../parse-stored-result.ts';
import type { ResultSnapshot, Sending, SignalSending, Transport } from '../transport.ts';
import { messageOf, signalMessageOf, type ClientMessage } from './client-message.ts';
import { ClientRedis } from './client-redis.ts';
import { DirectSender } from './direct-sender.ts';
import { CallBatcher } from '#io/redis/call-batcher.ts';
import { RabbitSender } from './rabbit-sender.ts';
import { RedisSender } from './redis-sender.ts';
import { ResultSubscriptions } from './result-subscriptions.ts';

/** Throws `TypeError` if the options are not a valid connection. */
export function openBroker({ canvasQueue = 'workflows', ...keys }: BrokerOptions): Transport {
  const given = Object.entries(keys).filter(([, value]) => value !== undefined);
  const [nonStringKey] = given.find(([, value]) => typeof value !== 'string') ?? [];
  if (nonStringKey !== undefined) throw new TypeError(`invalid client options: key ${nonStringKey} must be a string`);
  const connection = parseConnection(Object.fromEntries(given));
  if (!connection.ok) throw new TypeError(`invalid client options: ${connection.error.message}`);
  return new BrokerTransport(connection.value, canvasQueue);
}

/** Sends tasks and reads results as a Celery client does. */
class BrokerTransport implements Transport {
  /** The prefix of the id in a result's key, and in its pub/sub channel. */
  readonly #resultPrefix: string;
  readonly #canvasQueue: string;
  /**
   * The Redis that is the broker. With RabbitMQ it is the Redis of the results, which then has the in-flight records.
   */
  readonly #brokerRedis: ClientRedis;
  readonly #resultsRedis: ClientRedis;
  readonly #broker: RedisBroker;
  readonly #keyQueues: RedisKeyQueues;
  readonly #store: RedisResultStore;
  readonly #subscriptions: ResultSubscriptions;
  readonly #rabbit: RabbitSender | undefined;
  readonly #sender: RabbitSender | RedisSender;
  readonly #direct: DirectSender;
  readonly #reads = new CallBatcher((ids) => this.#resultsRedis.withErrorDetail(this.#store.read(ids)));

  constructor(connection: Connection, canvasQueue: string) {
    const { broker, results, amqp, ca, keyPrefix, resultKeyPrefix: prefix, priorityLists } = connection;
    const openSubscriber = () => new ClientRedis(results, ca).client;
    this.#resultPrefix = resultKeyPrefixesOf(prefix)[0] + resultKeyPrefix;
    this.#canvasQueue = canvasQueue;
    this.#resultsRedis = new ClientRedis(results, ca);
    this.#brokerRedis = amqp === undefined ? new ClientRedis(broker, ca) : this.#resultsRedis;
    const redis = { client: this.#brokerRedis.client, prefix: keyPrefix };
    const lists = new QueueLists({ ...redis, priorityLists });
    this.#broker = new RedisBroker({ ...redis, lists });
    this.#keyQueues = new RedisKeyQueues({ ...redis, lists });
    this.#store = new RedisResultStore({ client: this.#resultsRedis.client, openSubscriber, prefix });
    this.#subscriptions = new ResultSubscriptions(openSubscriber);
    this.#rabbit = amqp && new RabbitSender(amqp, ca);
    this.#sender = this.#rabbit ?? new RedisSender(this.#brokerRedis, connection);
    const servers = { rules: this.#brokerRedis, results: this.#resultsRedis };
    this.#direct = new DirectSender({ connection, canvasQueue, ...servers, publish: (each) => this.#publish(each) });
  }

  async send(sending: Sending): Promise<void> {
    const facts = { canvasQueue: this.#canvasQueue, servesHighestFirst: this.#rabbit !== undefined, nowMs: Date.now() };
    const message = messageOf(sending, facts);
    // A template starts only once for each id.
    const mayReuseId = sending.isIdChosen === true && message.isForOperator && !('template' in sending.what);
    if (mayReuseId) {
      // `get` must not return the outcome of an earlier run.
      this.#reads.flush();
      await this.#resultsRedis.withErrorDetail(this.#store.forget([sending.id], { onlyEnded: true }));
    }
    if (!message.isForOperator || !(await this.#direct.send(message, mayReuseId))) await this.#publish(message);
  }

  async signal(sending: SignalSending): Promise<undefined> {
    await this.#publish(signalMessageOf(sending, this.#canvasQueue));
  }

  async #publish(message: ClientMessage): Promise<void> {
    if (await this.#sender.publish(message)) return;
    throw new Error(
      message.isForOperator
        ? `no TaskQueue accepts canvases on the queue ${message.queue} of this broker; create one with canvases: ` +
            '{ workflowAfter: 10s }, or correct canvasQueue. Only a single task with the option queue can be sent ' +
            'without one'
        : `RabbitMQ has no queue ${message.queue}; create a TaskQueue for it, or correct the option queue`,
    );
  }

  async read(id: string): Promise<ResultSnapshot> {
    const { answer, at } = this.#reads.add(id);
    return parseStoredResult((await answer)[at]);
  }

  listen(id: string, changed: () => void): () => void {
    return this.#subscriptions.listen(this.#resultPrefix + id, changed);
  }

  /** The id is also marked in Redis, because a pool that is scaled to zero has no worker to receive the broadcast. */
  async revoke(id: string, terminate: boolean): Promise<void> {
    await this.#direct.cancel(id);
    await this.#brokerRedis.withErrorDetail(this.#broker.revoke(new Set([id]), terminate));
    await this.#rabbit?.broadcast(revokeRequest([id], terminate));
  }

  async revokeUnique(id: string): Promise<void> {
    for (const each of await this.#brokerRedis.withErrorDetail(this.#keyQueues.revokeUnique(id)))
      await this.revoke(each, true);
  }

  forget(id: string): Promise<void> {
    this.#reads.flush();
    return this.#resultsRedis.withErrorDetail(this.#store.forget([id]));
  }

  async check(): Promise<void> {
    await this.#rabbit?.check();
    for (const redis of [this.#brokerRedis, this.#resultsRedis]) await redis.withErrorDetail(redis.client.ping());
  }

  async close(): Promise<void> {
    this.#reads.flush();
    this.#subscriptions.close();
    this.#brokerRedis.client.disconnect();
    this.#resultsRedis.client.disconnect();
    await this.#rabbit?.close();
  }
}
