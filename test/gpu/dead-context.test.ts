import { expect, onTestFinished, test } from 'vitest';
import { CeleryWorkflows } from '../support/celery/celery-workflows.ts';
import { startLaunched } from '../support/launched-celery.ts';
import { redisFixture } from '../support/redis/fixture.ts';
import { gpuMachine } from './machine.ts';

const app = new URL('faults.py', import.meta.url).pathname;
const redis = redisFixture();

test('a task that breaks the CUDA context fails with its own error', async () => {
  const connection = redis.connection();
  const worker = await startLaunched({ ...(await gpuMachine()), app, connection, podUid: 'pod' });
  const workflows = await CeleryWorkflows.open(connection, 'celery');
  onTestFinished(() => (workflows.close(), worker.stop()));
  expect(await workflows.run({ task: 'look_up', args: [1] })).toMatchObject({ state: 'Succeeded' });
  expect((await workflows.run({ task: 'look_up', args: [5000] })).result).toContain('device-side assert');
});
