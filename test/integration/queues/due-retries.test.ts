import { expect, onTestFinished, test } from 'vitest';
import { runPython, startCeleryWorker } from '../../support/celery/celery.ts';
import type { TestConnection } from '../../support/connection.ts';
import { startLaunched } from '../../support/launched-celery.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { startWorker } from '../../support/worker-process.ts';

const app = new URL('../celery/retrying.py', import.meta.url).pathname;
const tasks = new URL('../worker/retrying-tasks.ts', import.meta.url).pathname;
const redis = redisFixture();

const workers: Record<string, (connection: TestConnection) => Promise<{ stop(graceMs: number): Promise<unknown> }>> = {
  'native Celery': (connection) => startCeleryWorker({ app, connection, queues: ['celery'], concurrency: 1 }),
  'a Celery pool': (connection) => startLaunched({ app, connection, podUid: 'pod' }),
  'a TypeScript pool': async (connection) => {
    const worker = await startWorker({ connection, tasks, concurrency: 1 });
    return { stop: () => worker.stop('SIGKILL') };
  },
};

test.each(Object.entries(workers))(
  'in %s, a retry whose countdown has ended runs ahead of tasks that were queued later',
  async (name, start) => {
    const connection = redis.connection(Object.keys(workers).indexOf(name) + 1);
    const worker = await start(connection);
    onTestFinished(async () => {
      await worker.stop(0);
    });
    const source = 'import retrying; print(retrying.count_naps_before_retry(60))';
    // About seven naps fit into the countdown.
    expect(Number(await runPython({ app, connection }, source))).toBeLessThan(50);
  },
);
