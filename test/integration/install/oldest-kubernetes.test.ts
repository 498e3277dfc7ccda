/** The chart installs on the oldest Kubernetes that it accepts, and the operator and the data API work there. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { startApiCluster, type ApiCluster } from '../../../tools/cluster/api-level.ts';
import { runCommand } from '../../../tools/cluster/command.ts';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { prebuiltBinary } from '../../../tools/cluster/prebuilt.ts';
import { lastRelease } from '../../released/releases.ts';
import { startTestDataApi } from '../../support/data-api.ts';
import { installChart, operatorNamespace } from '../../support/kubernetes/chart.ts';
import { kubectlOf } from '../../support/kubernetes/kubectl.ts';
import { openTestNamespace } from '../../support/kubernetes/namespace.ts';
import { startTestOperator } from '../../support/operator.ts';
import { startRedis } from '../../support/redis.ts';
import { startWorker } from '../../support/worker-process.ts';

const chartFolder = join(REPOSITORY, 'charts/arpeggio');
const [, oldest = ''] =
  /^kubeVersion: ">=(\d+\.\d+)/m.exec(readFileSync(join(chartFolder, 'Chart.yaml'), 'utf8')) ?? [];

let cluster: ApiCluster;

beforeAll(async () => {
  cluster = await startApiCluster({ binary: await prebuiltBinary(oldest, 'api') });
}, 900_000);
afterAll(() => cluster.stop());

test(`Helm installs the chart on Kubernetes ${oldest}, which then accepts manifests with every released field`, async () => {
  expect(await cluster.api.expect('GET', '/version')).toMatchObject({ minor: oldest.split('.')[1] });
  const options = ['-n', operatorNamespace, '--create-namespace', '--kubeconfig', cluster.kubeconfigPath];
  await runCommand(cluster.helm, ['install', 'arpeggio', chartFolder, ...options, '--set', 'redis.enabled=true']);
  const kubectl = kubectlOf(cluster);
  await kubectl(['wait', '--for=condition=Established', 'crd', '--all']);
  await kubectl(['rollout', 'status', 'deployment', '-n', operatorNamespace, '--timeout=120s']);
  const manifests = join(REPOSITORY, 'test/released', lastRelease.commit, 'manifests.yaml');
  expect(await kubectl(['create', '--dry-run=server', '-f', manifests])).toContain('workflow.arpeggio.dev/everything');
});

test('on the oldest Kubernetes, a WorkerPool that was stored before a validation rule existed still accepts status updates and other edits', async () => {
  const crd = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions/workerpools.arpeggio.dev';
  const pools = '/apis/arpeggio.dev/v1alpha1/namespaces/default/workerpools';
  const merge = async (path: string, body: object) =>
    (await cluster.api.call('PATCH', path, body, 'application/merge-patch+json')).status;
  const resources = { requests: { memory: '2Gi', cpu: 1 }, limits: { memory: '1Gi', cpu: '1000m' } };
  const initContainers = [{ name: 'a', image: 'a', resources, startupProbe: {} }];
  const spec = { queues: ['a'], resources, initContainers, tolerations: [{ value: 'a' }] };
  const pool = { apiVersion: 'arpeggio.dev/v1alpha1', kind: 'WorkerPool', metadata: { name: 'old' }, spec };
  const current = ((await cluster.api.expect('GET', crd)) as { spec: object }).spec;
  const withoutRules = JSON.stringify(current, (key, value: unknown) =>
    key === 'x-kubernetes-validations' ? undefined : value,
  );
  await merge(crd, { spec: JSON.parse(withoutRules) as object });
  await expect.poll(() => cluster.api.call('POST', pools, pool)).toMatchObject({ status: 201 });
  await merge(crd, { spec: current });
  await expect.poll(() => cluster.api.call('POST', pools, pool)).toMatchObject({ status: 422 });

  expect(await merge(`${pools}/old/status`, { status: { replicas: 0 } })).toBe(200);
  expect(await merge(`${pools}/old`, { spec: { paused: true } })).toBe(200);
  expect(await merge(`${pools}/old`, { spec: { resources: { requests: { memory: '3Gi' } } } })).toBe(422);
  expect(await merge(`${pools}/old`, { spec: { resources: { requests: { memory: '1024Mi' } } } })).toBe(200);
  await cluster.api.expect('DELETE', `${pools}/old`);
});

test("on the oldest Kubernetes, the operator starts a WorkerPool's pod and runs a Workflow, whose tasks can then be listed", async () => {
  const redis = await startRedis();
  onTestFinished(() => redis.stop());
  const connection = redis.connection();
  const space = await openTestNamespace(cluster.api, 'shop', connection);
  const operator = await startTestOperator(await installChart(cluster));
  onTestFinished(() => operator.stop());
  const dataApi = await startTestDataApi(cluster, '127.7.3.9');
  onTestFinished(() => dataApi.stop());
  const worker = await startWorker({ connection, tasks: join(import.meta.dirname, '../tasks'), queues: 'default' });
  onTestFinished(() => worker.stop('SIGKILL').then(() => undefined));
  await space.create('TaskQueue', 'default', {});
  await space.create('WorkerPool', 'default', { queues: ['default'], replicas: 1 });
  const get = (kind: string) => kubectlOf(cluster)(['get', kind, '-n', 'shop']);
  await expect.poll(() => get('pods'), { interval: 1_000 }).toMatch(/^default-\S+ +1\/1 +Running/m);
  const chain = [{ task: 'add', args: [1, 2] }, { task: 'square' }];
  expect(await space.run('first', { chain })).toMatchObject({ state: 'Succeeded', result: 9 });
  expect(await kubectlOf(cluster)(['get', 'workflowtasks', '-n', 'shop', '--field-selector=workflow=first'])).toContain(
    'square',
  );
});
