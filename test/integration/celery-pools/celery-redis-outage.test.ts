import { setTimeout as after } from 'node:timers/promises';
import { expect, test, vi } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import type { TaskMessageDraft } from '#core/celery/task-message.ts';
import { forRelease } from '../../support/celery/celery.ts';
import type { BoundProcess } from '../../support/processes/bound-process.ts';
import { startLaunched, type LaunchOptions } from '../../support/launched-celery.ts';
import { startRedis } from '../../support/redis.ts';
import { brokerKeysOf, resultKeysOf } from '../../support/redis/clients.ts';
import { redisClient } from '../../support/runs/run-stores.ts';

const app = new URL('../celery/pods.py', import.meta.url).pathname;

/** A task that takes so many seconds. */
function nap(id: string, seconds: number, more: Partial<TaskMessageDraft> = {}): string {
  const argsText = JSON.stringify([id, seconds]) as JsonText;
  const draft = { id, task: 'nap', argsText, kwargsText: '{}' as JsonText, queue: 'celery', deliveryTag: `tag-${id}` };
  return encodeTaskMessage({ ...draft, ...more });
}

// After a restart of Redis, a worker of an old Celery may take no more messages. Its container then ends (WorkerStalled), and
// starts again as the kubelet would start it.
test.concurrent.each<Pick<LaunchOptions, 'release' | 'pool'>>([
  { release: '5.7.0', pool: 'prefork' },
  { release: '5.7.0', pool: 'threads' },
  { release: '5.4.0', pool: 'threads' },
])('no task is lost or runs twice when Redis restarts (Celery $release, $pool pool)', async (options) => {
  const redis = await startRedis({ appendOnly: true });
  const client = redisClient(redis.url, 0);
  const connection = forRelease(options.release, redis.connection());
  const start = (): Promise<BoundProcess> => startLaunched({ app, connection, podUid: 'pod-a', ...options });
  let pod = await start();
  try {
    const next =
      '{"task":"nap","args":["next",0],"kwargs":{},"options":{"task_id":"next"},"subtask_type":null,"immutable":true}';
    const embed = { callbacks: [], errbacks: [], chain: [next as JsonText], chord: undefined };
    const eta = new Date(Date.now() + 8_000).toISOString();
    await brokerKeysOf(connection).lpush('celery', nap('later', 0, { eta }), nap('one', 3, { embed }), nap('waits', 0));
    const begun = (): Promise<string[]> => client.lrange('begun', 0, -1);
    await vi.waitFor(async () => expect(await begun()).toContain('one'), { timeout: 90_000 });
    await redis.kill();
    await after(5_000);
    await redis.restart();
    const results = ['one', 'next', 'later', 'waits'].map((id) => `celery-task-meta-${id}`);
    await vi.waitFor(
      async () => {
        if (pod.child.exitCode !== null) pod = await start();
        expect([await resultKeysOf(connection).exists(...results), await begun()]).toEqual([4, expect.any(Array)]);
      },
      { timeout: 90_000 },
    );
    expect((await begun()).toSorted()).toEqual(['later', 'next', 'one', 'waits']);
    await vi.waitFor(async () => expect(await brokerKeysOf(connection).keys('unacked:*')).toEqual([]), {
      timeout: 90_000,
    });
  } catch (error) {
    throw new Error(`${String(error)}; it said ${pod.output()}`, { cause: error });
  } finally {
    await pod.stop(0);
    client.disconnect();
    await redis.stop();
  }
});
