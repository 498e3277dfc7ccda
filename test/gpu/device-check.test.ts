import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { GpuReport } from '#core/pools/gpu-report.ts';
import { startLaunched } from '../support/launched-celery.ts';
import { redisFixture } from '../support/redis/fixture.ts';
import { startWorker } from '../support/worker-process.ts';
import { gpuMachine } from './machine.ts';

const gpuTasks = join(import.meta.dirname, '../integration/worker-pools/gpu-tasks');
const redis = redisFixture();
const noDevice = { reason: 'DevicesMissing', error: 'CUDA returned CUDA_ERROR_NO_DEVICE (100)' };

/** The pod's own report, without what changes from one reading to the next. */
async function verdictOf(podUid: string) {
  const read = async () => {
    const lease = await redis.brokerKeys().get(`arp:w:${podUid}.1`);
    return (JSON.parse(lease ?? '{}') as { gpu?: GpuReport }).gpu;
  };
  const { reason, error, devices } = await vi.waitUntil(read, { timeout: 60_000, interval: 100 });
  return { reason, error, devices };
}

test.each([
  ['unset', undefined, { reason: 'Verified' }],
  ['empty', '', noDevice],
  ['the index of no GPU', '63', noDevice],
])('both runtimes report the same about their GPUs if CUDA_VISIBLE_DEVICES is %s', async (what, visible, expected) => {
  const machine = await gpuMachine();
  const env = {
    ...(process.env['LD_LIBRARY_PATH'] !== undefined && { LD_LIBRARY_PATH: process.env['LD_LIBRARY_PATH'] }),
    ...machine.env,
    ...(visible !== undefined && { CUDA_VISIBLE_DEVICES: visible }),
    ARPEGGIO_GPUS: JSON.stringify({ count: 1, isRequired: false }),
  };
  const connection = redis.connection();
  const name = what.replaceAll(' ', '-');
  const [celery, typescript] = await Promise.all([
    startLaunched({ ...machine, env, connection, app: join(gpuTasks, 'gpu_app.py'), podUid: `celery-${name}` }),
    startWorker({ env, connection, tasks: gpuTasks, podUid: `typescript-${name}` }),
  ]);
  onTestFinished(async () => {
    await Promise.all([celery.stop(0), typescript.stop('SIGKILL')]);
  });
  const verdict = await verdictOf(`celery-${name}`);
  expect(verdict).toMatchObject(expected);
  expect(await verdictOf(`typescript-${name}`)).toEqual(verdict);
});
