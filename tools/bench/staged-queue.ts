// Fills a queue on Redis or RabbitMQ while its worker cannot see the messages, and then releases them all at once. That
// keeps the time to publish out of a throughput measurement.
import type { Redis } from 'ioredis';
import { parseAmqpAddress } from '#core/connection/amqp-address.ts';
import { BrokerKeys } from '#io/brokers/broker-keys.ts';
import { openAmqp } from '#io/brokers/rabbitmq/amqp/amqp-transport.ts';

/** A queue that is filled before its worker sees the first message. */
export type StagedQueue = {
  /** Adds messages that no worker takes yet. */
  stage(texts: readonly string[]): Promise<void>;
  /** Lets the worker take them all. */
  open(): Promise<void>;
  waiting(): Promise<number>;
  close(): Promise<void>;
};

/** The queue that a worker serves. */
export type WorkerQueue = {
  readonly name: string;
  /** The Redis of the results, and of the queue unless there is a RabbitMQ. */
  readonly redisUrl: string;
  readonly rabbit?: { readonly url: string; readonly workerPid: number };
};

export function stagedQueue({ name, rabbit }: WorkerQueue, redis: Redis): StagedQueue {
  return rabbit === undefined ? inRedis(redis, name) : inRabbit(rabbit, name);
}

function inRedis(redis: Redis, queue: string): StagedQueue {
  const staging = `${queue}:staging`;
  return {
    stage: async (texts) => {
      await redis.lpush(staging, ...texts);
    },
    open: async () => {
      await redis.rename(staging, queue);
    },
    waiting: async () => (await redis.llen(queue)) || redis.hlen(`${new BrokerKeys('').keyQueues(queue)}texts`),
    close: () => Promise.resolve(),
  };
}

/** RabbitMQ cannot rename a queue, so the worker's process is stopped until all messages are there. */
function inRabbit({ url, workerPid }: NonNullable<WorkerQueue['rabbit']>, queue: string): StagedQueue {
  const address = parseAmqpAddress(url);
  if (!address.ok) throw new Error(`the URL of the RabbitMQ ${address.error}`);
  const transport = openAmqp({ address: address.value, name: 'benchmark' });
  return {
    stage: async (texts) => {
      process.kill(workerPid, 'SIGSTOP');
      const outcomes = await transport.publish(texts.map((text) => ({ queue, priority: 0, text })));
      if (outcomes.some((fate) => fate !== 'Taken')) throw new Error(`RabbitMQ did not take all messages for ${queue}`);
    },
    open: () => {
      process.kill(workerPid, 'SIGCONT');
      return Promise.resolve();
    },
    waiting: async () => (await transport.waiting([queue])).get(queue) ?? 0,
    close: async () => {
      process.kill(workerPid, 'SIGCONT');
      await transport.close();
    },
  };
}
