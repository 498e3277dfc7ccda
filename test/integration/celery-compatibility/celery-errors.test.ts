import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { startCeleryWorker, type CeleryWorker } from '../../support/celery/celery.ts';
import { CeleryWorkflows } from '../../support/celery/celery-workflows.ts';
import { redisFixture } from '../../support/redis/fixture.ts';

const app = new URL('../celery/errors.py', import.meta.url).pathname;
const redis = redisFixture();

const rows = [
  { task: 'decode', message: "'utf-8' codec can't decode byte 0xe9 in position 3: unexpected end of data" },
  { task: 'pay', message: 'order 7 was refused' },
  { task: 'explain', message: 'no size:\ngive one' },
  { task: 'claim', message: '' },
  { task: 'recurse', message: 'too deep' },
];

describe.each(['5.7.0', '5.2.7'] as const)('a task that fails on a Celery worker of %s', (release) => {
  let worker: CeleryWorker;
  let workflows: CeleryWorkflows;
  beforeAll(async () => {
    const connection = redis.connection(release === '5.7.0' ? 0 : 1);
    worker = await startCeleryWorker({ release, app, connection, queues: ['celery'], pool: 'solo' });
    workflows = await CeleryWorkflows.open(connection, 'celery');
  });
  afterAll(async () => {
    workflows.close();
    await worker.stop(0);
  });

  test.each(rows)('is reported with the error message that Python prints: $task', async ({ task, message }) => {
    const { summary } = await workflows.run({ task });
    expect(summary.failures[0]?.message).toBe(message);
  });
});
