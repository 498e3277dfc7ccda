import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import type { RunningOperator } from '#operator/operator.ts';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { until } from '../../../tools/cluster/kube-api.ts';
import { kubectlFor } from '../../../tools/demo/kubectl.ts';
import { startCeleryWorker, type CeleryWorker } from '../../support/celery/celery.ts';
import { objectPath } from '../../support/kubernetes/conditions.ts';
import { openTestNamespace, type TestNamespace } from '../../support/kubernetes/namespace.ts';
import { startTestOperator } from '../../support/operator.ts';
import { startRedis, type RunningRedis } from '../../support/redis.ts';
import { brokerKeysOf } from '../../support/redis/clients.ts';
import { borrowCluster, type BorrowedCluster } from '../../support/shared-clusters/borrow-cluster.ts';
import { startWorker, type WorkerProcess } from '../../support/worker-process.ts';

const folder = join(REPOSITORY, 'test', 'integration', 'worker');

let cluster: BorrowedCluster;
let redis: RunningRedis;
let operator: RunningOperator;
let worker: WorkerProcess;
let celery: CeleryWorker;
let space: TestNamespace;

beforeAll(async () => {
  [cluster, redis] = await Promise.all([borrowCluster(), startRedis()]);
  operator = await startTestOperator(cluster.chart);
  space = await openTestNamespace(cluster.api, 'limits', redis.connection());
  for (const queue of ['default', 'python']) await space.create('TaskQueue', queue, {});
  await space.create('WorkerPool', 'workers', { queues: ['default'], image: 'none', replicas: 0 });
  [worker, celery] = await Promise.all([
    startWorker({
      connection: redis.connection(),
      tasks: join(folder, 'control-tasks.ts'),
      concurrency: 3,
      queues: 'default',
    }),
    startCeleryWorker({
      app: join(folder, 'long.py'),
      connection: redis.connection(),
      queues: ['python'],
      concurrency: 1,
      settings: ['task.acks_late=true', 'task.track_started=true'],
    }),
  ]);
});

afterAll(async () => {
  await Promise.all([worker.stop('SIGTERM'), celery.stop()]);
  await operator.stop();
  await Promise.all([cluster.stop(), redis.stop()]);
});

async function cancelled(name: string): Promise<Record<string, unknown>> {
  const answer = await cluster.api.call(
    'PATCH',
    objectPath('Workflow', space.name, name),
    { spec: { cancel: true } },
    'application/merge-patch+json',
  );
  expect(answer.status).toBe(200);
  let status: Record<string, unknown> = {};
  await until(`${name} has ended`, 60_000, async () => {
    status = await space.workflowStatus(name);
    return status['finishedAt'] !== undefined;
  });
  return status;
}

describe('on TypeScript workers, a Workflow', () => {
  test.each([
    {
      name: 'chunks',
      spec: { map: { task: 'picky', over: [5, 4, 3, 2, 1], chunk: 2 } },
      status: { state: 'Succeeded', result: [5, 4, 3, 2, 1] },
    },
    {
      name: 'unpacked',
      spec: {
        chain: [
          {
            task: 'ident',
            args: [
              [
                [1, 2],
                [3, 4],
                [5, 6],
              ],
            ],
          },
          { map: { task: 'add', chunk: 2, unpack: true } },
        ],
      },
      status: { state: 'Succeeded', result: [3, 7, 11] },
    },
    {
      name: 'one-bad-item',
      spec: { map: { task: 'picky', over: [1, -1, 2], chunk: 3 } },
      status: { state: 'Failed', failures: [{ type: 'RangeError', message: '-1 is below zero' }] },
    },
    {
      name: 'ignored',
      spec: { chain: [{ task: 'ignores' }, { task: 'ident' }] },
      status: { state: 'Failed', failures: [{ type: 'NoResult' }] },
    },
    {
      name: 'rejected',
      spec: { chain: [{ task: 'requeued', retry: { onLost: 'Fail' } }, { task: 'rejects' }] },
      status: { state: 'Failed', failures: [{ type: 'Reject', step: 2 }] },
    },
    {
      name: 'hard',
      spec: { task: 'stubborn', timeLimit: '1s' },
      status: {
        state: 'Failed',
        failures: [
          { type: 'TimeLimitExceeded', message: 'the task ran longer than its time limit of 1 s, and was terminated' },
        ],
      },
    },
    {
      name: 'soft',
      spec: { task: 'graceful', timeLimit: '30s', softTimeLimit: '1s' },
      status: { state: 'Succeeded', result: 'SoftTimeLimitExceeded' },
    },
  ])('ends with the expected state and result for each kind of canvas: $name', async ({ name, spec, status }) => {
    expect(await space.run(name, spec)).toMatchObject(status);
  });

  test('that is cancelled stops its running tasks, whether or not they cooperate, and removes its waiting tasks from the queue', async () => {
    const tasks = ['graceful', 'stubborn', 'deaf', 'ident', 'ident'].map((task) => ({ task, args: [] }));
    await space.create('Workflow', 'stopped', { group: tasks });
    await until('three run', 60_000, async () => (await brokerKeysOf(redis.connection()).hlen('unacked')) === 3);
    const status = await cancelled('stopped');
    expect(status).toMatchObject({ state: 'Cancelled' });
    expect(status['notStopped'] ?? []).toEqual([]);
    await until('nothing is held', 60_000, async () => (await brokerKeysOf(redis.connection()).hlen('unacked')) === 0);
    expect(await space.run('after', { task: 'add', args: [1, 1] })).toMatchObject({ result: 2 });
  });
});

test('on an unmodified Celery worker, a cancelled Workflow stops its running tasks', async () => {
  await space.create('Workflow', 'python', {
    chain: [{ task: 'long', args: [600], queue: 'python' }, { task: 'ident' }],
  });
  await until('it runs', 60_000, async () => (await brokerKeysOf(redis.connection()).hlen('unacked')) === 1);
  expect(await cancelled('python')).toMatchObject({ state: 'Cancelled' });
  const after = await space.run('python-after', { task: 'long', args: [0], queue: 'python' });
  expect(after).toMatchObject({ state: 'Succeeded', result: 'rested' });
});

test.each([
  { page: 'README.md', workflow: 'train', pool: 'training', queues: 'training' },
  { page: 'docs/start/gpu-pipeline.md', workflow: 'ml-pipeline', pool: 'gpu', queues: 'cpu,gpu' },
])(
  'the example manifests in the documentation page $page create a Deployment that requests a GPU, and a Workflow that succeeds',
  async ({ page, workflow, pool, queues }) => {
    // The nodes only simulate pods, so a process runs the tasks.
    const tasks = join(REPOSITORY, 'examples/ml-pipeline/tasks.ts');
    const trainer = await startWorker({ connection: redis.connection(), tasks, queues });
    onTestFinished(async () => {
      await trainer.stop('SIGTERM');
    });
    const kubectl = (args: string[], input?: string) => kubectlFor(cluster).run([...args, '-n', space.name], input);
    for (const [, text] of readFileSync(join(REPOSITORY, page), 'utf8').matchAll(/```yaml\n([\s\S]*?)```/g))
      await kubectl(['apply', '-f', '-'], text);

    const patiently = { timeout: 60_000 };
    await expect
      .poll(() => space.workflowStatus(workflow), patiently)
      .toMatchObject({ state: 'Succeeded', result: { r2: 0.9991 } });
    await expect
      .poll(() => kubectl(['get', 'deployment', pool, '-o', 'jsonpath={..limits}']), patiently)
      .toContain('"nvidia.com/gpu":"1"');
  },
);
