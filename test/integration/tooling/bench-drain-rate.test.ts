import { expect, onTestFinished, test } from 'vitest';
import { drainRate } from '../../../tools/bench/drain-rate.ts';
import { plainConnection } from '../../support/connection.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { startWorker } from '../../support/worker-process.ts';

const redis = redisFixture();
const tasks = new URL('../worker/tasks.ts', import.meta.url).pathname;

test('the benchmark reports a throughput only for tasks that succeed', async () => {
  const url = redis.url();
  const worker = await startWorker({ connection: plainConnection(url), tasks });
  onTestFinished(async () => {
    await worker.stop('SIGKILL');
  });
  const queue = { redisUrl: url, name: 'celery' };
  expect(await drainRate(queue, 'demo.echo', 3)).toBeGreaterThan(0);
  await expect(drainRate(queue, 'boom', 3)).rejects.toThrow('a task boom did not succeed');
}, 60_000);
