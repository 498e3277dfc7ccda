// A draining worker without its Redis, with a real API server and operator. The pods are simulated, and their workers
// are local processes.
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import type { RunningOperator } from '#operator/operator.ts';
import { openTestNamespace } from '../../support/kubernetes/namespace.ts';
import { startLaunched } from '../../support/launched-celery.ts';
import { startTestOperator } from '../../support/operator.ts';
import { startRedis } from '../../support/redis.ts';
import { borrowCluster, type BorrowedCluster } from '../../support/shared-clusters/borrow-cluster.ts';
import { startWorker } from '../../support/worker-process.ts';

const tasks = new URL('../worker/tasks.ts', import.meta.url).pathname;
const app = new URL('../celery/pods.py', import.meta.url).pathname;
const patiently = { timeout: 90_000 };
let cluster: BorrowedCluster;
let operator: RunningOperator;

beforeAll(async () => {
  cluster = await borrowCluster();
  operator = await startTestOperator(cluster.chart);
});
afterAll(async () => {
  await operator.stop();
  await cluster.stop();
});

interface Pod {
  metadata: { name: string; uid: string };
  spec: { containers: [{ env: object[] }] };
}

/** A namespace with a terminating pod, whose worker has got SIGTERM in the middle of a task. */
async function drainingPod(
  name: string,
  runtime: 'Celery' | 'TypeScript',
  connection: Parameters<typeof openTestNamespace>[2],
) {
  const { api } = cluster;
  const space = await openTestNamespace(api, name, connection);
  const celery = runtime === 'Celery' && { runtime, image: 'shop:1', celery: { app: 'pods' } };
  await space.create('TaskQueue', 'default', { queueName: 'celery' });
  await space.create('WorkerPool', 'pool', { queues: ['default'], replicas: 1, ...celery });
  const pods = `/api/v1/namespaces/${name}/pods`;
  const { metadata, spec } = await vi.waitUntil(
    async () => ((await api.expect('GET', pods)) as { items: Pod[] }).items[0],
    patiently,
  );
  const variable = 'ARPEGGIO_OPERATOR_ADDRESS';
  expect(spec.containers[0].env).toContainEqual({
    name: variable,
    value: 'arpeggio-operator.arpeggio-system.svc:8081',
  });
  const options = {
    connection,
    podUid: metadata.uid,
    env: { [variable]: `127.0.0.1:${operator.healthPort}`, ARPEGGIO_DRAIN_SECONDS: '3600' },
  };
  const worker =
    runtime === 'Celery'
      ? await startLaunched({ ...options, app })
      : await startWorker({ ...options, tasks, queues: 'celery' });
  // The simulated pod then stays terminating, with its last status.
  const setShutdown = (value: string | null) => {
    const patch = { metadata: { labels: { 'test.arpeggio.dev/shutdown': value } } };
    return api.call('PATCH', `${pods}/${metadata.name}`, patch, 'application/merge-patch+json');
  };
  await setShutdown('hangs');
  onTestFinished(async () => {
    await ('attached' in worker ? worker.stop(0) : worker.stop('SIGKILL'));
    await setShutdown(null);
  });
  await space.create(
    'Workflow',
    'long',
    runtime === 'Celery' ? { task: 'nap', args: ['n', 3_600] } : { task: 'waits', args: ['/never'] },
  );
  await expect
    .poll(async () => JSON.stringify((await space.workflowStatus('long')).steps), patiently)
    .toContain('Running');
  await api.expect('DELETE', `${pods}/${metadata.name}`);
  worker.child.kill('SIGTERM');
  return worker;
}

test('busy workers exit when their namespace is deleted after its Redis, and those of another namespace drain on', async () => {
  const redis = await startRedis();
  onTestFinished(() => redis.stop());
  const [celery, typescript, ...others] = await Promise.all([
    drainingPod('deleted-celery', 'Celery', redis.connection(1)),
    drainingPod('deleted-typescript', 'TypeScript', redis.connection(2)),
    drainingPod('draining-celery', 'Celery', redis.connection(3)),
    drainingPod('draining-typescript', 'TypeScript', redis.connection(4)),
  ]);
  await redis.stop();
  for (const name of ['deleted-celery', 'deleted-typescript'])
    await cluster.api.expect('DELETE', `/api/v1/namespaces/${name}`);
  await expect.poll(() => [celery.child.exitCode, typescript.child.exitCode], patiently).toEqual([75, 1]);
  for (const worker of [celery, typescript]) expect(worker.output()).toMatch(/namespace.* is being deleted/);
  expect(others.map(({ child }) => child.exitCode ?? child.signalCode)).toEqual([null, null]);
});
