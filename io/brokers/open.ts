import { fail, ok, type Result } from '#core/base/result.ts';
import type { Connection } from '#core/connection/connection.ts';
import type { QueueFacts } from '#core/resources/queue-facts.ts';
import type { AmqpAddress } from '#core/connection/amqp-address.ts';
import { processTimers, rest } from '../process-timers.ts';
import type { ServerFailure } from '../server-failure.ts';
import { ConnectionBlocked, describeAmqpFailure } from './rabbitmq/amqp-failure.ts';
import { readQueueFacts } from './rabbitmq/management-api.ts';
import { openAmqp, type AmqpTransport } from './rabbitmq/amqp-transport.ts';
import { operatorBrokerOnRabbit } from './rabbitmq/rabbit-operator-broker.ts';
import {
  operatorBrokerOnRedis,
  type RedisOperatorBroker,
  type RedisOperatorBrokerOptions,
} from './redis/redis-operator-broker.ts';

/** The name of a queue that nobody makes. To ask for it needs no rights. */
const PROBE = 'arpeggio-probe';

/** Then the server counts as lost. To open a connection takes as long at most. */
const ANSWER_WITHIN_MS = 6_000;

/** A RabbitMQ that carries the messages of a connection. */
export interface OpenCourier {
  /** Equal for two connections to the same virtual host. */
  readonly id: string;
  /** Asks the server. Resolves to what is wrong with it; undefined if it works. The connection is made again by itself. */
  readonly findFailure: () => Promise<ServerFailure | undefined>;
  /** Asks the management API about these queues. Absent if the connection does not name it. */
  readonly readQueueFacts?: (queues: readonly string[]) => Promise<ReadonlyMap<string, QueueFacts>>;
  /** The number of waiting messages, by queue. A queue that does not exist is missing in the map. */
  readonly waiting: (queues: readonly string[]) => Promise<ReadonlyMap<string, number>>;
  /** Drops all waiting messages of a queue, and resolves to their number. */
  readonly purge: (queue: string) => Promise<number>;
  readonly close: () => Promise<void>;
}

export interface OpenBroker {
  readonly broker: RedisOperatorBroker;
  readonly courier?: OpenCourier;
}

/** Opens the broker that the settings name, for the operator. `redis` is the Redis that is the broker or keeps its books. */
export async function openOperatorBroker(
  { operatorAmqp: address, management, ca }: Pick<Connection, 'operatorAmqp' | 'management' | 'ca'>,
  redis: RedisOperatorBrokerOptions,
): Promise<Result<OpenBroker, ServerFailure>> {
  const books = operatorBrokerOnRedis(redis);
  if (address === undefined) return ok({ broker: books });
  const transport = openAmqp({ address, ca, name: 'arpeggio-operator' });
  const findFailure = failureFinder(transport, address);
  const failure = await findFailure();
  if (failure !== undefined) {
    await transport.close();
    return fail(failure);
  }
  const broker = operatorBrokerOnRabbit({ transport, books, client: redis.client, prefix: redis.prefix });
  const { host, port, vhost } = address;
  const facts: Pick<OpenCourier, 'readQueueFacts'> =
    management === undefined
      ? {}
      : { readQueueFacts: (queues) => readQueueFacts({ address: management, broker: address, ca }, queues) };
  const queues: Pick<OpenCourier, 'waiting' | 'purge'> = {
    waiting: (names) => transport.waiting(names),
    purge: (name) => transport.purge(name),
  };
  const id = `amqp://${host}:${port}/${vhost}`;
  return ok({ broker, courier: { id, findFailure, ...facts, ...queues, close: () => broker.close() } });
}

function failureFinder(transport: AmqpTransport, address: AmqpAddress): OpenCourier['findFailure'] {
  // When a connection breaks, only the next one shows whether anything is wrong, and what.
  const ask = (): Promise<unknown> => transport.waiting([PROBE]).catch(() => transport.waiting([PROBE]));
  let asked: Promise<unknown> | undefined;
  return async () => {
    // A question that the server has not answered yet is not asked again.
    asked ??= ask().finally(() => (asked = undefined));
    const end = new AbortController();
    const late = rest(processTimers, ANSWER_WITHIN_MS, end.signal).then(() => Promise.reject(new Error('timeout')));
    try {
      await Promise.race([asked, late]);
    } catch (error) {
      return describeAmqpFailure(address, (error as Error).cause ?? error);
    } finally {
      end.abort();
    }
    const why = transport.blockedBecause;
    return why === undefined ? undefined : describeAmqpFailure(address, new ConnectionBlocked(why));
  };
}
