import { expect, onTestFinished, test } from 'vitest';
import { CeleryWorkflows } from '../support/celery/celery-workflows.ts';
import { startLaunched, type LaunchOptions } from '../support/launched-celery.ts';
import { redisFixture } from '../support/redis/fixture.ts';
import { gpuMachine, isRealGpu } from './machine.ts';

const app = new URL('memory.py', import.meta.url).pathname;
const redis = redisFixture();
let pools = 0;

type Pool = NonNullable<LaunchOptions['pool']>;

async function openPool(pool: Pool): Promise<CeleryWorkflows> {
  const connection = redis.connection((pools += 1));
  const { python, env } = await gpuMachine();
  const options = { python, env: { ...env, XLA_PYTHON_CLIENT_PREALLOCATE: 'false' }, concurrency: 1 };
  const worker = await startLaunched({ ...options, app, connection, pool, podUid: `pod-${pools}` });
  const workflows = await CeleryWorkflows.open(connection, 'celery');
  onTestFinished(() => (workflows.close(), worker.stop()));
  return workflows;
}

test.for<Pool>(['prefork', 'asyncio', 'threads', 'solo'])(
  'the task after a failed one finds the GPU empty, and the failure hook still sees the tensors (%s pool)',
  async (pool) => {
    const workflows = await openPool(pool);
    const failures = {
      plain: 'OutOfMemoryError',
      with_cause: 'ValueError',
      other_error: 'KeyError',
      ...(pool !== 'gevent' && pool !== 'eventlet' && { in_coroutine: 'ValueError' }),
    };
    for (const [task, type] of Object.entries(failures)) {
      expect((await workflows.run({ task })).result).toContain(type);
      expect((await workflows.run({ task: 'held_bytes' })).result, `after ${task}`).toBe('0');
    }
    expect((await workflows.run({ task: 'retried' })).result).toBe('0');
    expect((await workflows.run({ task: 'hook_saw_tensors' })).result).toBe('true');
  },
);

test('only the batch that runs out of GPU memory runs again in halves, unless its step has `onLost: Fail` or `escalateTo`', async () => {
  const workflows = await openPool('prefork');
  const embed = (over: readonly number[], more = {}) =>
    workflows.run({ map: { task: 'embed', over, batch: 7, ...more } });

  const { result } = await embed([1, 2, 3, 4, 5, 6, 7, 8, 9]);
  expect(JSON.parse(result)).toEqual([2, 2, 2, 2, 2, 2, 1, 2, 2].map((size, at) => [at + 1, size]));

  expect((await embed([1, -1, 3])).result).toContain('OutOfMemoryError');
  for (const retry of [
    { onLost: 'Fail', maxRetries: 0 },
    { escalateTo: 'celery', maxRetries: 1, backoff: '10ms' },
  ])
    expect((await embed([1, 2, 3, 4], { retry })).result).toContain('OutOfMemoryError');
});

test.runIf(isRealGpu).for(['cupy', 'jax'])(
  'a batch that runs out of GPU memory in %s runs again in halves',
  async (library, { skip }) => {
    const workflows = await openPool('prefork');
    skip((await workflows.run({ task: 'is_installed', args: [library] })).result !== 'true', 'it is not installed');
    const { state, result } = await workflows.run({
      map: { task: 'embed', over: [1, 2, 3, 4], args: [library], batch: 4 },
    });
    expect(state, result).toBe('Succeeded');
    expect((JSON.parse(result) as number[][]).map(([item]) => item)).toEqual([1, 2, 3, 4]);
  },
);
