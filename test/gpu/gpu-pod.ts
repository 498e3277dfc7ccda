// Starts the worker of `faults.py` with a queue and an engine of its own, so that tests can share one Redis.
import { randomUUID } from 'node:crypto';
import { expect, type TestContext } from 'vitest';
import { CeleryWorkflows } from '../support/celery/celery-workflows.ts';
import type { TestConnection } from '../support/connection.ts';
import { setDriverState, type DriverState } from '../support/gpus/stand-in-driver.ts';
import { startLaunched, type LaunchOptions } from '../support/launched-celery.ts';
import { sharedTempFolder } from '../support/vitest/shared-temp-folder.ts';
import { gpuMachine } from './machine.ts';

const app = new URL('faults.py', import.meta.url).pathname;

export async function startGpuPod(
  connection: TestConnection,
  { onTestFinished }: TestContext,
  options: Partial<LaunchOptions>,
) {
  const uid = randomUUID();
  const { python, env } = await gpuMachine();
  const worker = await startLaunched({
    python,
    app,
    connection,
    podUid: uid,
    queues: [uid],
    ...options,
    env: { ...env, ...options.env, ARPEGGIO_STATE_DIR: sharedTempFolder() },
  });
  const workflows = await CeleryWorkflows.open(connection, uid);
  onTestFinished(async () => {
    await worker.stop(1_000);
    workflows.close();
  });
  const notes = () => workflows.redis.lrange(`test:${uid}`, 0, -1);
  /** The lease of the pod's latest worker. */
  const lease = async (): Promise<{ replaced?: unknown }> => {
    const text = await workflows.brokerKeys.get(`arp:w:${uid}.${await workflows.brokerKeys.get(`arp:i:${uid}`)}`);
    return JSON.parse(text ?? '{}') as { replaced?: unknown };
  };
  return {
    uid,
    lease,
    worker,
    workflows,
    notes,
    /** Sets what the stand-in driver answers. */
    setDriver: (state: DriverState) => setDriverState(env['GPU_STAND_IN'] as string, state),
    untilNoted: () => expect.poll(notes).not.toEqual([]),
    /** The result of a task that must succeed. */
    resultOf: async (task: string, ...args: unknown[]): Promise<unknown> => {
      const { state, result } = await workflows.run({ task, args });
      expect(state, result).toBe('Succeeded');
      return JSON.parse(result);
    },
    /** What the lease of the pod's latest worker says about replaced processes. */
    replaced: async (): Promise<unknown> => (await lease()).replaced,
  };
}
