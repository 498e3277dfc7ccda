import { expect, onTestFinished, test } from 'vitest';
import { CeleryWorkflows } from '../../support/celery/celery-workflows.ts';
import { startLaunched } from '../../support/launched-celery.ts';
import { redisFixture } from '../../support/redis/fixture.ts';

const app = new URL('../celery/at_most_once.py', import.meta.url).pathname;
const redis = redisFixture();
const within = { timeout: 120_000 };

test(
  'a Workflow step of an app that forbids a second run fails, and is not sent again, if its process or its worker dies',
  { timeout: 300_000 },
  async () => {
    const connection = redis.connection();
    const pod = await startLaunched({ app, connection, podUid: 'pod-a', concurrency: 1 });
    const workflows = await CeleryWorkflows.open(connection, 'celery');
    onTestFinished(async () => {
      workflows.close();
      await pod.stop(0);
    });
    await workflows.warmUp({ chain: [{ task: 'pay', args: ['first'] }] });
    for (const [task, victim] of [
      ['pay', 'process'],
      ['pay late', 'process'],
      ['pay', 'worker'],
    ] as const) {
      const order = `${task} ${victim}`;
      const run = await workflows.start({ chain: [{ task, args: [order, victim] }] });
      await expect.poll(() => workflows.redis.get(`paid:${order}`), within).toBe('1');
      // Celery acknowledges a moment after a task has begun.
      if (task === 'pay') await expect.poll(() => workflows.brokerKeys.keys('*unacked:*:pod-a.*'), within).toEqual([]);
      await workflows.redis.rpush(`die:${order}`, '');
      if (victim === 'worker') {
        const next = await startLaunched({ app, connection, podUid: 'pod-b', concurrency: 1 });
        onTestFinished(() => next.stop(0));
      }
      expect((await run.endedWithin(within.timeout)).result).toMatch(/WorkerLost.*it is not run again/);
      expect(await workflows.redis.get(`paid:${order}`)).toBe('1');
    }
  },
);
