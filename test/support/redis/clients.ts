// Redis clients with which a test looks at the broker or the results of a connection. They close with the test file.
import { Redis } from 'ioredis';
import { parseAmqpAddress, type AmqpAddress } from '#core/connection/amqp-address.ts';
import { inFlightKeyPrefix } from '#core/connection/amqp-broker.ts';
import { databaseOf, isOnRabbit, type TestConnection } from '../connection.ts';
import { endWithFile } from '../vitest/leftovers.ts';

/** What the product's stores and brokers take. The client adds no prefix. */
export interface RedisLocation {
  readonly client: Redis;
  readonly prefix: string;
  readonly db: number;
}

/** A client that adds a prefix to every key. It lacks the commands to whose patterns and channels it would add none. */
export type PrefixedKeys = Omit<
  Redis,
  'scan' | 'scanStream' | 'publish' | 'subscribe' | 'psubscribe' | 'pubsub' | 'disconnect' | 'duplicate'
>;

const clients = new Map<string, Redis>();

/** Where the broker's keys are. For a RabbitMQ, that is its in-flight record in the Redis of the results. */
export function brokerAddressOf(connection: TestConnection): { readonly url: string; readonly prefix: string } {
  const { broker, results, keyPrefix = '', resultKeyPrefix = '' } = connection;
  const amqp = amqpAddressOf(connection);
  return amqp ? { url: results, prefix: inFlightKeyPrefix(resultKeyPrefix, amqp) } : { url: broker, prefix: keyPrefix };
}

/** Undefined if the broker is a Redis. */
export function amqpAddressOf(connection: TestConnection): AmqpAddress | undefined {
  if (!isOnRabbit(connection)) return undefined;
  const address = parseAmqpAddress(connection.broker);
  if (!address.ok) throw new Error(`the URL of the RabbitMQ ${address.error}`);
  return address.value;
}

export function brokerOf(connection: TestConnection): RedisLocation {
  const { url, prefix } = brokerAddressOf(connection);
  return { client: sharedClient(url, ''), prefix, db: databaseOf(url) };
}

/** Test apps record their calls in this database too, under keys without a prefix. */
export function resultsOf({ results, resultKeyPrefix = '' }: TestConnection): RedisLocation {
  return { client: sharedClient(results, ''), prefix: resultKeyPrefix, db: databaseOf(results) };
}

/** Queues, leases and the in-flight record: `brokerKeysOf(connection).llen('celery')`. */
export function brokerKeysOf(connection: TestConnection): PrefixedKeys {
  const { url, prefix } = brokerAddressOf(connection);
  return sharedClient(url, prefix);
}

/** Stores what the operator stores for `etaWaitsIn: Redis`, in a test that has no operator. */
export async function scheduleInRedis(connection: TestConnection, queue: string): Promise<void> {
  if (isOnRabbit(connection)) await brokerKeysOf(connection).sadd('arp:eta:trusted', queue);
}

/** Results, runs and records: `resultKeysOf(connection).get('celery-task-meta-ID')`. */
export function resultKeysOf({ results, resultKeyPrefix = '' }: TestConnection): PrefixedKeys {
  return sharedClient(results, resultKeyPrefix);
}

function sharedClient(url: string, keyPrefix: string): Redis {
  const name = `${url} ${keyPrefix}`;
  const known = clients.get(name);
  if (known !== undefined) return known;
  const client = new Redis(url, { keyPrefix, lazyConnect: true });
  // Tests stop their servers. A command that cannot be sent still rejects.
  client.on('error', () => undefined);
  // The tests of a file share this client, and each `RedisBroker` that they create adds a `ready` listener to it.
  client.setMaxListeners(0);
  const keys = client.keys.bind(client);
  client.keys = async (pattern) => (await keys(keyPrefix + pattern)).map((key) => key.slice(keyPrefix.length));
  clients.set(name, client);
  endWithFile({
    end: () => {
      clients.delete(name);
      client.disconnect();
    },
  });
  return client;
}
