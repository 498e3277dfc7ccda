import { describe, expect, test } from 'vitest';
import { runPython } from '../support/celery/celery.ts';
import { redisFixture } from '../support/redis/fixture.ts';
import { startGpuPod } from './gpu-pod.ts';
import { gpuMachine, isRealGpu } from './machine.ts';

const redis = redisFixture();
const client = new URL('../end-to-end/shop.py', import.meta.url).pathname;
/** Longer than a task has to stop. */
const SLOW_SECONDS = 36;

describe.concurrent('30 s after a cancel or its timeLimit', () => {
  test.for(['prefork', 'solo', 'threads'] as const)(
    'a cancelled step that waits for a kernel is killed, and does not run again (%s)',
    async (pool, context) => {
      const pod = await startGpuPod(redis.connection(), context, { pool });
      const { workflows, uid } = pod;
      const run = await workflows.start({ task: 'wait_for_kernel', args: [600, uid] });
      await pod.untilNoted();
      const cancelledAtMs = Date.now();
      run.configure({ cancel: true });
      const [killed] = await pod.notes();
      expect(await pod.resultOf('look_up', 1)).not.toBe(killed);
      expect(Date.now() - cancelledAtMs).toBeGreaterThan(30_000);
      expect(await run.ended).toMatchObject({ state: 'Cancelled' });
      await expect
        .poll(pod.replaced)
        .toEqual({ count: 1, task: 'wait_for_kernel', atMs: expect.any(Number) as number });
      if (pool !== 'prefork') expect(await workflows.requeueFromFirstWorker(uid)).toBe(0);
      expect(await pod.notes()).toEqual([killed]);
    },
  );

  test('a solo worker restarts for a step that has passed its timeLimit', async (context) => {
    const pod = await startGpuPod(redis.connection(), context, { pool: 'solo' });
    const { result, resultId } = await pod.workflows.run({ task: 'wait_in_c', args: [120, pod.uid], timeLimit: '2s' });
    expect(result).toContain('TimeLimitExceeded');
    expect([await pod.resultOf('name_process')]).not.toEqual(await pod.notes());
    expect(await pod.notes()).toHaveLength(1);
    expect(await pod.workflows.resultKeys.get(`celery-task-meta-${resultId}`)).toContain('TimeLimitExceeded');
  });

  test('a solo worker whose pod is stopping exits instead of restarting', async (context) => {
    const pod = await startGpuPod(redis.connection(), context, { pool: 'solo' });
    const run = await pod.workflows.start({ task: 'wait_in_c', args: [120, pod.uid] });
    await pod.untilNoted();
    process.kill(pod.worker.pid, 'SIGTERM');
    run.configure({ cancel: true });
    await expect.poll(() => pod.worker.child.exitCode).toBe(0);
    expect(await pod.notes()).toHaveLength(1);
  });

  test.for([
    ["cleans up in a C call after Celery's signal", 'clean_up_slowly', ['Terminated'], {}],
    ["cleans up after the app's own handler of SIGTERM", 'clean_up_slowly', ['OwnHandler'], {}],
    ['cleans up after its own exception in a solo worker', 'clean_up_slowly', ['ByItself'], { pool: 'solo' }],
    ['shares its process with other threads', 'wait_in_c', [], { pool: 'threads', concurrency: 2 }],
  ] as const)('a cancelled step goes on if it %s', async ([, task, more, options], context) => {
    const pod = await startGpuPod(redis.connection(), context, options);
    const run = await pod.workflows.start({ task, args: [SLOW_SECONDS, pod.uid, ...more] });
    await pod.untilNoted();
    run.configure({ cancel: true });
    await expect.poll(async () => (await pod.notes()).includes('ended') || (await pod.replaced())).toBe(true);
  });

  test("a step goes on in its C call after a client's revoke with terminate", async (context) => {
    const connection = redis.connection();
    const pod = await startGpuPod(connection, context, {});
    await pod.workflows.start({ task: 'wait_in_c', args: [SLOW_SECONDS + 4, pod.uid] });
    await pod.untilNoted();
    const [, id] = /wait_in_c\[(.*?)\]/.exec(pod.worker.output()) ?? [];
    await runPython(
      { ...(await gpuMachine()), app: client, connection },
      `app.control.revoke('${id}', terminate=True)`,
    );
    await expect.poll(() => pod.worker.output()).toContain('still runs 32 s after it was terminated');
    expect(await pod.replaced()).toBeUndefined();
  });
});

test.runIf(isRealGpu)('the GPU memory of a killed step is free for the next task', async (context) => {
  const pod = await startGpuPod(redis.connection(), context, { pool: 'solo' });
  const before = (await pod.resultOf('free_share')) as number;
  const run = await pod.workflows.start({ task: 'wait_for_kernel', args: [600, pod.uid] });
  await pod.untilNoted();
  run.configure({ cancel: true });
  expect(await pod.resultOf('free_share')).toBeCloseTo(before, 2);
});
