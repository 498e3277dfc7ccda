import { delimiter, join } from 'node:path';
import { expect, test } from 'vitest';
import { celeryPython, forRelease, withCeleryBatches } from '../support/celery/celery.ts';
import { OLDEST_PYTHON } from '../support/python/interpreters.ts';
import { redisFixture } from '../support/redis/fixture.ts';
import { startGpuPod } from './gpu-pod.ts';
import { gpuMachine, isRealGpu } from './machine.ts';

const redis = redisFixture();
const app = new URL('restarting.py', import.meta.url).pathname;
const bad = { task: 'look_up', args: [5000] };

test('a restarted worker has a lease while it imports its app, so that it does not count as unresponsive', async (context) => {
  const { workflows, uid, resultOf } = await startGpuPod(redis.connection(), context, { app, pool: 'solo' });
  const lease = async (): Promise<unknown> => JSON.parse((await workflows.brokerKeys.get(`arp:w:${uid}.2`)) ?? '{}');
  await workflows.redis.set(`test:${uid}:loading`, '');
  await workflows.run(bad);
  await expect.poll(lease).toMatchObject({ isLoading: true });
  await workflows.redis.del(`test:${uid}:loading`);
  await resultOf('look_up', 1);
  await expect.poll(lease).not.toHaveProperty('isLoading');
});

test.skipIf(isRealGpu).for(['prefork', 'solo'] as const)(
  "under MPS, an idle process is replaced after another client's fault, and its successor waits until CUDA starts (%s)",
  async (pool, context) => {
    const env = { CUDA_MPS_PIPE_DIRECTORY: '/mps' };
    const { resultOf, setDriver, worker } = await startGpuPod(redis.connection(), context, { pool, env });
    expect(await resultOf('choose_device')).toBe('cuda');
    const first = await resultOf('name_process');
    setDriver({ cuda: 807 });
    await expect.poll(() => worker.output()).toContain('CUDA does not start (CUDA_ERROR_MPS_SERVER_NOT_READY)');
    const device = resultOf('choose_device');
    setDriver({});
    expect([await device, await resultOf('name_process')]).toEqual([
      'cuda',
      expect.not.stringContaining(first as string),
    ]);
  },
);

test.skipIf(isRealGpu).for(['prefork', 'solo'] as const)(
  'a replaced process takes no task on the CPU while CUDA does not start, and its lease says why (%s)',
  async (pool, context) => {
    const { resultOf, setDriver, workflows, lease } = await startGpuPod(redis.connection(), context, { pool });
    await resultOf('look_up', 1);
    setDriver({ cuda: 807 });
    await workflows.run(bad);
    const device = resultOf('choose_device');
    const startupError = expect.stringContaining('CUDA_ERROR_MPS_SERVER_NOT_READY') as unknown;
    await expect.poll(lease).toMatchObject({ startupError });
    setDriver({});
    expect(await device).toBe('cuda');
    await expect.poll(lease).not.toHaveProperty('startupError');
  },
);

test('a restart runs the exit functions that were registered before the launcher started, and waits for none for ever', async (context) => {
  const env = {
    PYTHONPATH: [join(import.meta.dirname, 'agent'), (await gpuMachine()).env['PYTHONPATH']].join(delimiter),
  };
  const { workflows, resultOf, worker } = await startGpuPod(redis.connection(), context, { pool: 'solo', env });
  await workflows.run(bad);
  await resultOf('look_up', 1);
  expect(worker.output().match(/the agent has flushed/g)).toHaveLength(1);
});

// From Python 3.12 on, asyncio hides the fault.
test.skipIf(isRealGpu)(
  'a solo worker on the oldest Python restarts also after a task has terminated its own child',
  async (context) => {
    const python = await celeryPython({ release: '5.2.7', pythonVersion: OLDEST_PYTHON });
    const connection = forRelease('5.2.7', redis.connection());
    const { workflows, uid, worker, resultOf } = await startGpuPod(connection, context, { app, pool: 'solo', python });
    await resultOf('terminate_child');
    await workflows.run(bad);
    await expect.poll(async () => worker.child.exitCode ?? (await workflows.brokerKeys.get(`arp:i:${uid}`))).toBe('2');
  },
);

test.skipIf(isRealGpu).for(['prefork', 'solo'] as const)(
  'a task of celery-batches frees its memory when it fails, and has its process replaced if it kills the context (%s)',
  async (pool, context) => {
    const { python } = await gpuMachine(withCeleryBatches);
    const { workflows, resultOf, replaced } = await startGpuPod(redis.connection(), context, { app, pool, python });
    expect(await workflows.run({ task: 'fill_in_batch' })).toMatchObject({ state: 'Failed' });
    expect(await resultOf('allocated_bytes')).toBe(0);
    const broken = await resultOf('look_up_in_batch', 5000);
    expect(await resultOf('look_up_in_batch', 1)).not.toBe(broken);
    await expect.poll(replaced).toMatchObject({ count: 1, task: 'look_up_in_batch' });
  },
);
