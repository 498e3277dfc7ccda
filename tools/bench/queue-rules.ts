// Switches the benchmark's TaskQueue between `perKey`, `unique` and `paused` for the row `keys`, and measures what its
// per-key queues leave in Redis.
import type { TaskQueueSpec } from '#core/resources/task-queue/task-queue.ts';
import { trafficRulesOf } from '#core/resources/task-queue/traffic-rules-of.ts';
import { encodeTrafficRules } from '#core/queues/traffic/traffic-rules.ts';
import { BrokerKeys } from '#io/brokers/broker-keys.ts';
import { until } from '../cluster/kube-api.ts';
import { benchQueue, type Bench } from './bench.ts';
import { rowTimeoutMs } from './size.ts';

export type Rules = Pick<TaskQueueSpec, 'perKey' | 'unique' | 'paused'>;

const keys = new BrokerKeys('');

/**
 * Replaces the rules of the worker's TaskQueue. Resolves when they are in effect in Redis, and the per-key queues are
 * gone if no rule needs them.
 */
export async function setRules({ client, redis, options }: Bench, rules: Rules): Promise<void> {
  const patch = [{ op: 'replace', path: '/spec', value: { queueName: benchQueue, ...rules } }];
  await client.call({
    method: 'PATCH',
    path: '/apis/arpeggio.dev/v1alpha1/namespaces/bench/taskqueues/default',
    contentType: 'application/json-patch+json',
    body: JSON.stringify(patch),
  });
  const trafficRules = trafficRulesOf(rules);
  const expected = trafficRules === undefined ? null : encodeTrafficRules(trafficRules);
  const isKeyed = (rules.perKey ?? rules.unique) !== undefined;
  await until(`the queue has the rules ${JSON.stringify(rules)}`, rowTimeoutMs(options), async () => {
    const stored = await redis.hget(keys.traffic, benchQueue);
    return stored === expected && (await redis.sismember(keys.keyedQueues, benchQueue)) === Number(isKeyed);
  });
}

/** The bytes that the per-key queues still use in Redis once no task holds a permit. */
export async function bytesOfIdleKeyQueues({ redis, options }: Bench): Promise<number> {
  const base = keys.keyQueues(benchQueue);
  await until('all places are free', rowTimeoutMs(options), async () => (await redis.exists(`${base}workers`)) === 0);
  const sizes = await Promise.all((await redis.keys(`${base}*`)).map((key) => redis.memory('USAGE', key)));
  return sizes.reduce<number>((sum, bytes) => sum + (bytes ?? 0), 0);
}
