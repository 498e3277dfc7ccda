// Follows "Going back" in the manual with Helm, from this checkout to the last release and forward again. The objects
// have every field that the generated page lists for that release.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { V1Deployment, V1Pod } from '@kubernetes/client-node';
import { expect, onTestFinished, test } from 'vitest';
import { isSealed } from '#core/resources/sealing/sealed-run.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { findRollback } from '../../../scripts/generated/erased-fields-page.ts';
import { startApiCluster } from '../../../tools/cluster/api-level.ts';
import { runCommand } from '../../../tools/cluster/command.ts';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { unpackProgram } from '../../released/program-archive.ts';
import { lastRelease } from '../../released/releases.ts';
import { operatorName, operatorNamespace, type InstalledChart } from '../../support/kubernetes/chart.ts';
import { fakeWorkerLeases } from '../../support/kubernetes/fake-worker-leases.ts';
import { kubectlOf } from '../../support/kubernetes/kubectl.ts';
import { openTestNamespace } from '../../support/kubernetes/namespace.ts';
import { outOfClusterEnvironment, startTestOperator } from '../../support/operator.ts';
import { startBoundProcess } from '../../support/processes/bound-process.ts';
import { startRedis } from '../../support/redis.ts';
import { brokerKeysOf, brokerOf } from '../../support/redis/clients.ts';
import { call, canvasClientIn } from '../../support/runs/canvas-client.ts';
import { startWorker } from '../../support/worker-process.ts';

const patiently = { timeout: 180_000, interval: 1_000 };
const { commit, version } = lastRelease;
const page = readFileSync(join(REPOSITORY, 'docs/operate/older-releases.md'), 'utf8');
const [pause = '', untilIdle = '', rollBack = '', resume = ''] = page.match(/(?<=^ +)(kubectl|helm) .*/gm) ?? [];

const celery = { queues: ['work'], runtime: 'Celery', celery: { app: 'shop' }, replicas: 1 };
const objectOf = (kind: string, name: string, spec: object) => {
  return { apiVersion: 'arpeggio.dev/v1alpha1', kind, metadata: { name, namespace: 'demo' }, spec };
};

/** The page has users delete these before the rollback. */
const ofRuns = [objectOf('WorkflowTemplate', 'gate', { task: 'gate' })];

/** A new field of a resource needs a value here. If it needs a step of its own, add that to the page and below. */
const manifests = [
  objectOf('TaskQueue', 'work', { throttle: {} }),
  objectOf('TaskQueue', 'canvases', { canvases: {} }),
  objectOf('TaskQueue', 'default', {}),
  // A worker process outside the cluster runs the tasks of the canvases.
  objectOf('WorkerPool', 'default', { queues: ['default'], image: 'none', replicas: 0 }),
  objectOf('WorkerPool', 'plain', { ...celery, image: 'shop:1' }),
  objectOf('WorkerPool', 'shop', {
    ...celery,
    image: 'shop:1',
    sidecars: [{ name: 'model', image: 'model:1', ports: [{ name: 'http', containerPort: 8000 }] }],
    accelerator: { container: 'model' },
    neededSidecars: ['model'],
  }),
  ...ofRuns,
];

/** The paths of a value's fields, as the page writes them. */
function pathsIn(value: unknown, path = ''): readonly string[] {
  if (Array.isArray(value)) return value.flatMap((item) => pathsIn(item, `${path}[]`));
  if (typeof value !== 'object' || value === null) return [`${path.slice(1)}: ${String(value)}`];
  return Object.entries(value).flatMap(([name, each]) => [
    `${path}.${name}`.slice(1),
    ...pathsIn(each, `${path}.${name}`),
  ]);
}

const listed = [...findRollback().erased].flatMap(([kind, fields = []]) => fields.map((field) => `${kind} ${field}`));
const fieldsIn = (objects: readonly { kind: string; spec: object }[]) =>
  objects.flatMap(({ kind, spec }) => pathsIn(spec).map((path) => `${kind} ${path}`));

test('the rollback test covers every field that the manual says a rollback to the last release erases', () => {
  expect(listed.filter((field) => !fieldsIn(manifests).includes(field))).toEqual([]);
});

test(
  `rolling Arpeggio back to ${version} as the manual describes interrupts no task and fails no sent canvas`,
  { timeout: 900_000 },
  async () => {
    const [cluster, server] = await Promise.all([startApiCluster(), startRedis()]);
    onTestFinished(() => cluster.stop());
    onTestFinished(() => server.stop());
    const kubectl = kubectlOf(cluster);
    const env = { KUBECONFIG: cluster.kubeconfigPath };
    const shell = (line: string) =>
      runCommand('bash', ['-c', line.replace(/^helm/, cluster.helm).replace(/^kubectl/, cluster.kubectl)], { env });
    const read = async <T>(words: string) => JSON.parse(await kubectl([...words.split(' '), '-o', 'json'])) as T;
    const install = async (chart: string): Promise<void> => {
      const values = '--set dataApi.enabled=false --set dashboard.enabled=false';
      await shell(`helm upgrade --install arpeggio ${chart} -n ${operatorNamespace} --create-namespace ${values}`);
    };
    const installed = async (): Promise<InstalledChart> => {
      const { spec } = await read<V1Deployment>(`get deployment ${operatorName} -n ${operatorNamespace}`);
      const fixed = spec!.template.spec!.containers[0]!.env!.filter(({ value }) => value !== undefined);
      const operatorEnvironment = Object.fromEntries(fixed.map(({ name, value }) => [name, value!]));
      return { operatorEnvironment, kubeconfigPath: await cluster.asServiceAccount(operatorNamespace, operatorName) };
    };
    // The API server takes a moment to serve a changed CRD.
    const apply = () =>
      expect
        .poll(() => kubectl(['apply', '-f', '-'], { apiVersion: 'v1', kind: 'List', items: manifests }), patiently)
        .toBeTruthy();
    const storedFields = async () => {
      const kinds = [...new Set(manifests.map(({ kind }) => kind))].join();
      const stored = fieldsIn((await read<{ items: typeof manifests }>(`get ${kinds} -n demo`)).items);
      return listed.filter((field) => stored.includes(field));
    };
    const poolOf = (name: string) => read<WorkerPool>(`get workerpool ${name} -n demo`);
    const podsOf = async (pool: string) => {
      const { items } = await read<{ items: V1Pod[] }>(`get pods -n demo -l arpeggio.dev/pool=${pool}`);
      return items
        .filter(({ metadata }) => metadata?.deletionTimestamp === undefined)
        .map(({ metadata }) => metadata!.uid!);
    };
    const untilRolledOut = async (): Promise<void> => {
      for (const name of ['plain', 'shop']) {
        const { generation } = (await poolOf(name)).metadata;
        const status = { rolledOutGeneration: generation, readyReplicas: 1, replicas: 1 };
        await expect.poll(() => poolOf(name), patiently).toMatchObject({ status });
      }
    };

    await install(join(REPOSITORY, 'test/released', commit, 'chart.tgz'));
    await install(join(REPOSITORY, 'charts/arpeggio'));
    const connection = server.connection(1);
    const redis = brokerKeysOf(connection);
    const { client, prefix } = brokerOf(connection);
    await openTestNamespace(cluster.api, 'demo', connection);
    onTestFinished(fakeWorkerLeases({ api: cluster.api, namespace: 'demo', except: '' }, client, [prefix]));
    await apply();
    await kubectl(['delete', '-f', '-'], { apiVersion: 'v1', kind: 'List', items: ofRuns });
    const today = await startTestOperator(await installed());
    onTestFinished(() => today.stop());
    await untilRolledOut();
    const plainPods = await podsOf('plain');
    const shopPods = await podsOf('shop');
    const claimOf = ([uid]: readonly string[]): string => `arp:${uid}.1:work:1`;
    for (const pods of [plainPods, shopPods]) await redis.hset('unacked', claimOf(pods), '["{}","","work"]');
    await expect.poll(() => read(`get taskqueue work -n demo`), patiently).toMatchObject({ status: { inFlight: 2 } });

    const gates = mkdtempSync(join(tmpdir(), 'arpeggio-gates-'));
    onTestFinished(() => rmSync(gates, { recursive: true }));
    const tasks = join(REPOSITORY, 'test/integration/tasks');
    const worker = await startWorker({ connection, tasks, queues: 'default', env: { ARPEGGIO_TEST_GATES: gates } });
    onTestFinished(() => worker.stop('SIGKILL').then(() => undefined));
    const app = await canvasClientIn({ cluster }, 'demo', connection);
    const sent = await app.send(call('gate', 'sent', { queue: 'default' }), { queue: 'canvases' });
    const areSealed = async () =>
      (await read<{ items: Workflow[] }>('get workflows -n demo')).items.map(({ spec }) => isSealed(spec));
    await expect.poll(areSealed, patiently).toEqual([true]);

    await shell(pause);
    await expect.poll(async () => JSON.stringify(await poolOf('shop')), patiently).toContain('finishing running tasks');
    expect(await podsOf('shop')).toEqual(shopPods);
    await redis.hdel('unacked', claimOf(shopPods));
    await shell(untilIdle);

    await today.stop();
    // No pod runs here, and `helm-guards.test.ts` tests the hook that refuses a rollback.
    await shell(`${rollBack.replace('REVISION', '1')} --no-hooks`);
    const program = unpackProgram(commit, 'operator');
    const chart = await installed();
    const released = startBoundProcess([process.execPath, program.main], {
      cwd: program.folder,
      env: { ...outOfClusterEnvironment(chart), KUBECONFIG: chart.kubeconfigPath },
    });
    onTestFinished(() => released.stop(0).then(() => program.remove()));
    await expect.poll(storedFields, patiently).toEqual([]);
    for (const pool of ['shop', 'plain']) await shell(resume.replace('shop', pool));
    await untilRolledOut();
    expect(await podsOf('plain')).toEqual(plainPods);
    writeFileSync(join(gates, 'sent.open'), '');
    await app.untilEnd(sent, 'SUCCESS');

    await released.stop(0);
    await install(join(REPOSITORY, 'charts/arpeggio'));
    await apply();
    await expect.poll(storedFields, patiently).toEqual(listed);
  },
);
