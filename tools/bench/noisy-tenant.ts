// The noisy-neighbour measurement of the benchmark row `keys`. One tenant has a large backlog in a queue with `perKey`,
// and this measures how long another tenant's tasks wait, along with the time and memory needed to park the backlog.
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Redis } from 'ioredis';
import { RedisBroker } from '#io/brokers/redis/redis-broker.ts';
import { until } from '../cluster/kube-api.ts';
import { benchQueue, type Bench } from './bench.ts';
import { messageFor, resultKey } from './drain-rate.ts';
import type { Values } from './row.ts';
import { setRules } from './queue-rules.ts';
import { rowTimeoutMs, repeats } from './size.ts';
import { stagedQueue } from './staged-queue.ts';

export const NOISY_TASK_MS = 100;
const BATCH_SIZE = 500;
const QUIET_TASKS = 5;
const perKey = { key: 'args[1]' };

/**
 * Lets the backlog be sorted into its per-key queue, and then sends the other tenant's tasks one by one. Leaves the
 * queue empty and paused.
 */
export async function measureNoisyTenant(bench: Bench, backlog: number): Promise<Values> {
  const { redis, redisUrl, options } = bench;
  await setRules(bench, { perKey, paused: true });
  const queue = stagedQueue({ name: benchQueue, redisUrl }, redis);
  const ids = Array.from({ length: backlog }, () => randomUUID());
  const noisyMessage = (id: string): string =>
    messageFor({ queue: benchQueue, task: 'pause', id, args: [NOISY_TASK_MS, 'loud'], kwargs: {} });
  const before = await usedBytes(redis);
  for (let sent = 0; sent < backlog; sent += BATCH_SIZE)
    await queue.stage(ids.slice(sent, sent + BATCH_SIZE).map(noisyMessage));
  const listedBytes = ((await usedBytes(redis)) - before) / backlog;
  const started = performance.now();
  await queue.open();
  while ((await redis.llen(benchQueue)) > 0) await sleep(20);
  const sorting = (performance.now() - started) / 1000;
  const parkedBytes = ((await usedBytes(redis)) - before) / backlog;

  await setRules(bench, { perKey });
  await resultOf(bench, ids[0] ?? '');
  const waitsMs: number[] = [];
  while (waitsMs.length < repeats(options, QUIET_TASKS)) waitsMs.push(await quietWaitMs(bench));
  await setRules(bench, { paused: true });
  await redis.del(benchQueue);
  return { sorting, listedBytes, parkedBytes, quiet: Math.max(...waitsMs) };
}

async function quietWaitMs(bench: Bench): Promise<number> {
  const id = randomUUID();
  const text = messageFor({ queue: benchQueue, task: 'late', id, args: [Date.now(), 'quiet'], kwargs: {} });
  await new RedisBroker({ client: bench.redis, prefix: '' }).publish([{ queue: benchQueue, priority: 0, text }]);
  return resultOf(bench, id);
}

async function resultOf({ redis, options }: Bench, id: string): Promise<number> {
  const stored = async () =>
    JSON.parse((await redis.get(resultKey(id))) ?? '{}') as { status?: string; result?: number };
  await until(`task ${id} succeeds`, rowTimeoutMs(options), async () => (await stored()).status === 'SUCCESS');
  return (await stored()).result ?? Number.NaN;
}

async function usedBytes(redis: Redis): Promise<number> {
  return Number(/^used_memory:(\d+)/m.exec(await redis.info('memory'))?.[1]);
}
