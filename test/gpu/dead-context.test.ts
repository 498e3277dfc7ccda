import { spawnSync } from 'node:child_process';
import { describe, expect, test } from 'vitest';
import { redisFixture } from '../support/redis/fixture.ts';
import { startGpuPod } from './gpu-pod.ts';
import { gpuMachine, isRealGpu } from './machine.ts';

const redis = redisFixture();
const bad = { task: 'look_up', args: [5000] };
const pools = ['prefork', 'solo', 'threads', 'asyncio'] as const;

describe('a task that leaves its CUDA context dead', () => {
  test.for(pools)('fails alone with its own error, and its process is replaced (%s)', async (pool, context) => {
    const { workflows, worker, resultOf, replaced } = await startGpuPod(redis.connection(), context, { pool });
    const first = await resultOf('look_up', 1);
    const { state, result } = await workflows.run(bad);
    expect([state, result]).toEqual(['Failed', expect.stringContaining('device-side assert')]);
    const later = await workflows.run({ map: { task: 'look_up', over: [1, 2, 3, 4, 5] } });
    const processes = new Set(JSON.parse(later.result) as string[]);
    expect([later.state, processes.size, processes.has(first as string)]).toEqual(['Succeeded', 1, false]);
    await expect.poll(replaced).toMatchObject({ count: 1, task: 'look_up', cudaError: 'CUDA_ERROR_ASSERT' });
    expect(worker.child.exitCode).toBeNull();
  });

  test('has its process replaced also if it caught the error, and the worker stays', async (context) => {
    const { resultOf, workflows, replaced } = await startGpuPod(redis.connection(), context, { concurrency: 2 });
    const broken = await resultOf('look_up_or_default', 5000);
    const later = await workflows.run({ map: { task: 'look_up', over: Array.from({ length: 20 }, () => 1) } });
    expect([later.state, later.result.includes(broken as string)]).toEqual(['Succeeded', false]);
    expect(later.result).toContain((broken as string).split('.')[0]);
    await expect.poll(replaced).toMatchObject({ count: 1 });
  });

  test('keeps its own retries, and a worker that completes nothing waits before the next', async (context) => {
    const { workflows, uid, notes } = await startGpuPod(redis.connection(), context, { pool: 'solo' });
    const { result } = await workflows.run({ task: 'look_up_with_retries', args: [5000, uid] });
    expect(result).toContain('device-side assert');
    const attempts = (await notes()).map((each) => each.split(' '));
    expect(new Set(attempts.map(([process]) => process)).size).toBe(3);
    expect(Number(attempts[2]?.[1]) - Number(attempts[1]?.[1])).toBeGreaterThan(2);
  });

  test.for(['solo', 'threads'] as const)('fails none of the tasks that were prefetched (%s)', async (pool, context) => {
    const { workflows } = await startGpuPod(redis.connection(), context, { pool, settings: { prefetch: 4 } });
    const { states } = await workflows.run({ group: [bad, ...[1, 2, 3].map((token) => ({ ...bad, args: [token] }))] });
    expect(states.slice(1)).toEqual(['Failed', 'Succeeded', 'Succeeded', 'Succeeded']);
  });

  test.for(['threads', 'asyncio'] as const)(
    'fails no task that ran beside it: that one is lost, and runs again (%s)',
    async (pool, context) => {
      const pod = await startGpuPod(redis.connection(), context, { pool, concurrency: 2 });
      const { workflows, uid } = pod;
      const neighbour = await workflows.start({ task: 'look_up_until_broken', args: [uid] });
      await pod.untilNoted();
      expect(await workflows.run(bad)).toMatchObject({ state: 'Failed' });
      await workflows.redis.rpush(`test:${uid}:broken`, '');
      await expect.poll(() => workflows.brokerKeys.get(`arp:i:${uid}`)).toBe('2');
      expect(await workflows.requeueFromFirstWorker(uid)).toBe(1);
      expect(await neighbour.ended).toMatchObject({ state: 'Succeeded' });
      expect(new Set(await pod.notes()).size).toBe(2);
    },
  );

  test.for(['prefork', 'solo'] as const)('fails no other call of its batch (%s)', async (pool, context) => {
    const { workflows, uid, notes } = await startGpuPod(redis.connection(), context, { pool });
    const group = [1, 2, 3, 5000].map((token) => ({ task: 'look_up_all', args: [token, uid] }));
    // A solo worker requeues the calls itself before it restarts, so the test needs no operator.
    expect((await workflows.run({ group })).states.slice(1)).toEqual(['Succeeded', 'Succeeded', 'Succeeded', 'Failed']);
    expect((await notes()).toSorted()).toEqual(['[1, 2, 3, 5000]', '[1]', '[2]', '[3]', '[5000]']);
  });

  test.for([
    ['prefork', 'WhenFreed'],
    ['solo', 'WhenFreed'],
    ['prefork', 'InHook'],
  ] as const)(
    'ends once, with its own error and retries, if its process would abort (%s, %s)',
    async (row, context) => {
      const [pool, when] = row;
      const { workflows, uid, worker, notes, resultOf } = await startGpuPod(redis.connection(), context, { pool });
      const { state, result } = await workflows.run({ task: 'abort_if_freed', args: [uid, when] });
      expect([state, result]).toEqual(['Failed', expect.stringContaining('device-side assert')]);
      await resultOf('look_up', 1);
      expect([(await notes()).length, worker.child.exitCode]).toEqual([2, null]);
      expect(worker.output().includes('SIGABRT')).toBe(when === 'InHook');
      expect(worker.output()).not.toContain('Task handler raised error');
    },
  );

  test('has its process replaced also if the context is not the primary one', async (context) => {
    const { resultOf, replaced } = await startGpuPod(redis.connection(), context, {});
    expect(await resultOf('break_own_context')).not.toBe(await resultOf('name_process'));
    await expect.poll(replaced).toMatchObject({ cudaError: 'CUDA_ERROR_ILLEGAL_ADDRESS' });
  });

  test('makes an attached solo worker exit', async (context) => {
    const { workflows, worker } = await startGpuPod(redis.connection(), context, { pool: 'solo', attached: true });
    expect(await workflows.run(bad)).toMatchObject({ state: 'Failed' });
    await expect.poll(() => worker.child.exitCode).toBe(0);
  });

  test.runIf(isRealGpu)('has its process replaced after an illegal address in CuPy', async (context) => {
    context.skip(spawnSync((await gpuMachine()).python, ['-c', 'import cupy']).status !== 0, 'CuPy is not installed');
    const { workflows, resultOf, replaced } = await startGpuPod(redis.connection(), context, {});
    const first = await resultOf('write_with_cupy', false);
    expect(await workflows.run({ task: 'write_with_cupy', args: [true] })).toMatchObject({ state: 'Failed' });
    expect(await resultOf('write_with_cupy', false)).not.toBe(first);
    await expect.poll(replaced).toMatchObject({ cudaError: 'CUDA_ERROR_ILLEGAL_ADDRESS' });
  });
});

test("a process is replaced after vLLM's EngineDeadError, and not after another library's", async (context) => {
  const { workflows, resultOf, replaced } = await startGpuPod(redis.connection(), context, {});
  const first = await resultOf('name_process');
  await workflows.run({ task: 'generate', args: ['chess.engine'] });
  const { state, result } = await workflows.run({ task: 'generate', args: ['vllm.v1.engine.exceptions'] });
  expect([state, result]).toEqual(['Failed', expect.stringContaining(first as string)]);
  expect(await resultOf('name_process')).not.toBe(first);
  await expect.poll(replaced).toMatchObject({ count: 1, task: 'generate', cudaError: 'EngineDeadError' });
});

describe('the check of the CUDA context', () => {
  test('starts no CUDA, keeps a process after other errors, and waits for no kernel', async (context) => {
    const { workflows, resultOf, replaced } = await startGpuPod(redis.connection(), context, {});
    for (let call = 0; call < 3; call += 1) expect(await resultOf('has_started_cuda')).toBe(false);
    const first = await resultOf('look_up', 1);
    expect(await workflows.run({ task: 'refuse' })).toMatchObject({ state: 'Failed' });
    await resultOf('start_kernel', 3_600);
    expect([await resultOf('name_process'), await replaced()]).toEqual([first, undefined]);
  });

  test.runIf(isRealGpu)('does not abort a CUDA graph that another thread is capturing', async (context) => {
    const pod = await startGpuPod(redis.connection(), context, { pool: 'threads', concurrency: 2 });
    const capture = pod.resultOf('capture_graph', pod.uid);
    await pod.untilNoted();
    for (let call = 0; call < 3; call += 1) await pod.resultOf('name_process');
    await pod.workflows.redis.rpush(`test:${pod.uid}:go`, '');
    expect(await capture).toBe(8);
  });
});
