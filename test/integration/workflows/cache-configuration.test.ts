// The pods are simulated. A worker process stands in for each, with the variable that the pod would get.
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import type { Pod } from '#operator/observed/observed-objects.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { readObject } from '../../support/kubernetes/conditions.ts';
import { kubectlOf } from '../../support/kubernetes/kubectl.ts';
import { openTestNamespace } from '../../support/kubernetes/namespace.ts';
import { startTestOperator } from '../../support/operator.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { borrowCluster, type BorrowedCluster } from '../../support/shared-clusters/borrow-cluster.ts';
import { startWorker } from '../../support/worker-process.ts';

const tasks = new URL('../tasks/model-tasks.ts', import.meta.url).pathname;
const redis = redisFixture();
const within = { timeout: 90_000, interval: 200 };
const name = 'edited';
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

test('a cached result ends when the data of a ConfigMap or Secret of its pool changes, and not with a label', async () => {
  const connection = redis.connection();
  const space = await openTestNamespace(cluster.api, name, connection);
  const kubectl = (words: string) => kubectlOf(cluster)([...words.split(' '), '-n', name]);
  let writtenAtMs = 0;
  const write = async (words: string): Promise<void> => {
    await kubectl(words);
    writtenAtMs = Date.now();
  };
  /** Kubernetes records whole seconds, and a pod from the second of a write may have either contents. */
  const untilNextSecond = () => vi.waitUntil(() => Date.now() > writtenAtMs + 1_000, within);
  const startPod = async (model: string) => {
    const { metadata } = await vi.waitUntil(async () => {
      const { items } = JSON.parse(await kubectl('get pods -o json')) as { items: Pod[] };
      return items.find((pod) => pod.status?.phase === 'Running' && pod.metadata.deletionTimestamp === undefined);
    }, within);
    const env = { ARPEGGIO_POD_NAME: metadata.name, ARPEGGIO_POD_NAMESPACE: name, MODEL: model };
    const worker = await startWorker({ connection, tasks, queues: 'default', podUid: metadata.uid ?? '', env });
    onTestFinished(() => worker.stop('SIGKILL').then(() => undefined));
    return async (): Promise<void> => {
      await Promise.all([worker.stop('SIGTERM'), untilNextSecond()]);
      await kubectl(`delete pod ${metadata.name}`);
    };
  };
  let runs = 0;
  const embed = async (...over: string[]) => {
    const run = `run-${(runs += 1)}`;
    await space.create('Workflow', run, { map: { task: 'embed', over, cache: { ttl: '1h' } } });
    return vi.waitUntil(async () => {
      const status = (await readObject(cluster.api, 'Workflow', name, run)).status as WorkflowStatus | undefined;
      const { result, cached = 0, conditions } = { ...status };
      return status?.finishedAt !== undefined && { result, cached, said: JSON.stringify(conditions) };
    }, within);
  };

  await write('create configmap settings --from-literal=MODEL=old');
  await write('create secret generic token --from-literal=TOKEN=one');
  await Promise.all([space.create('TaskQueue', 'default', {}), untilNextSecond()]);
  const envFrom = [{ configMapRef: { name: 'settings' } }, { secretRef: { name: 'token' } }];
  await space.create('WorkerPool', 'embed', { queues: ['default'], image: 'shop:1', replicas: 1, envFrom });
  const stopFirst = await startPod('old');
  await embed('a', 'b');
  await kubectl('label configmap/settings secret/token team=shop');
  await operator.stop();
  operator = await startTestOperator(cluster.chart);
  expect(await embed('a', 'b')).toMatchObject({ cached: 2 });

  await write('patch configmap settings -p {"data":{"MODEL":"new"}}');
  await expect
    .poll(() => embed('a', 'c'), within)
    .toMatchObject({ cached: 0, said: expect.stringMatching(/pod embed-\S+ started before .*restart/) as string });
  await stopFirst();
  const stopSecond = await startPod('new');
  expect(await embed('a', 'b', 'c')).toMatchObject({ result: ['a:new', 'b:new', 'c:new'], cached: 0 });
  expect(await embed('a', 'b', 'c')).toMatchObject({ cached: 3 });

  await write('patch secret token -p {"stringData":{"TOKEN":"two"}}');
  await stopSecond();
  await startPod('other');
  expect(await embed('a')).toMatchObject({ result: ['a:other'] });
});
