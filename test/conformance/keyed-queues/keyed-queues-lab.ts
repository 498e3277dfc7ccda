import type { Redis } from 'ioredis';
import { onTestFinished } from 'vitest';
import type { KeyedSpec } from '#core/resources/task-queue/key-rules-of.ts';
import type { TaskQueueSpec } from '#core/resources/task-queue/task-queue.ts';
import { trafficRulesOf } from '#core/resources/task-queue/traffic-rules-of.ts';
import type { Delivery } from '#io/brokers/broker.ts';
import { RedisKeyQueues } from '#io/brokers/keyed-queues/redis-key-queues.ts';
import { messageId } from '#io/brokers/message-text.ts';
import { QueueLists } from '#io/brokers/redis/queue-lists.ts';
import { RedisBroker } from '#io/brokers/redis/redis-broker.ts';
import { openRedisConsumer } from '#io/brokers/redis/redis-consumer.ts';

export type Rules = KeyedSpec & Pick<TaskQueueSpec, 'paused' | 'maxInFlight' | 'rateLimit'>;

/** A message whose body is `[args, kwargs, {}]`, written as given. */
export function call(id: string, args = '[]', kwargs = '{}', headers: object = {}): string {
  const body = Buffer.from(`[${args}, ${kwargs}, {}]`).toString('base64');
  const properties = { priority: 0, body_encoding: 'base64' };
  const all = { task: 'work', id, retries: 0, ...headers };
  return JSON.stringify({ body, 'content-type': 'application/json', headers: all, properties });
}

/** The tenant is the first letter of the id. */
export const ofTenant = (id: string, headers: object = {}): string => call(id, '[]', `{"tenant": "${id[0]}"}`, headers);

export const idsOf = (deliveries: readonly Delivery[]): string =>
  deliveries.map(({ text }) => messageId(text)).join(' ');

export const headerOf = (delivery: Delivery | undefined, name: string): string =>
  (JSON.parse(delivery?.text ?? '') as { headers: Record<string, string> }).headers[name] ?? '';

/** The queue `jobs` with these rules. */
export async function openLab(connect: () => Redis, rules: Rules) {
  const client = connect();
  const broker = new RedisBroker({ client, prefix: '' });
  const lines = new RedisKeyQueues({ client, prefix: '', lists: new QueueLists({ client, prefix: '' }) });
  const setRules = (spec: Rules): Promise<void> => broker.setRules(new Map([['jobs', trafficRulesOf(spec)]]));
  await setRules(rules);
  const worker = async (podUid = 'pod') => {
    const results = { db: 0, prefix: '', expiresSeconds: 60 };
    const options = { client, openBlocking: connect, db: 0, prefix: '', queues: ['jobs'], podUid, results };
    const consumer = await openRedisConsumer(options);
    onTestFinished(() => consumer.close());
    const end = (deliveries: readonly Delivery[]): Promise<void> =>
      consumer.settle(deliveries.map(({ tag }) => ({ publications: [], results: [], deadLetters: [], tag })));
    return Object.assign(consumer, { end });
  };
  const tend = async () => {
    for (;;) {
      const reading = await lines.maintain('jobs', 10_000);
      if (!reading.hasWorkLeft) return reading;
    }
  };
  const send = (texts: readonly string[], priority = 0): Promise<void> =>
    broker.publish(texts.map((text) => ({ queue: 'jobs', priority, text })));
  return { client, broker, lines, setRules, worker, tend, send };
}
