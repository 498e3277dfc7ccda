// `examples/pytorch` with the real PyTorch and model, on a laptop and on real pods. There is no real GPU: the node only
// offers the resource, and `pytorch/faults.py` kills the CUDA context of the stand-in driver.
import { chmodSync, copyFileSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { load, loadAll } from 'js-yaml';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import { type Cluster, openFullCluster } from '../../tools/cluster/cluster.ts';
import { runCommand } from '../../tools/cluster/command.ts';
import { REPOSITORY } from '../../tools/cluster/folders.ts';
import { buildImages, OPERATOR_IMAGE } from '../../tools/cluster/images.ts';
import { openKubeApi, type KubeApi } from '../../tools/cluster/kube-api.ts';
import { REDIS_IMAGE } from '../../tools/cluster/redis-image.ts';
import { stopFullLevel } from '../../tools/cluster/teardown.ts';
import { buildUserImage } from '../../tools/cluster/user-image.ts';
import { installArpeggio } from '../../tools/demo/install.ts';
import { kubectlFor, type Kubectl } from '../../tools/demo/kubectl.ts';
import { setDriverState, standInDriver } from '../support/gpus/stand-in-driver.ts';
import { buildPlugin, pluginOf, type Plugin } from '../support/kubernetes/kubectl-plugin.ts';
import { pythonWithPyTorch, type PyTorchInstallation } from '../support/python/pytorch.ts';
import { expectNoBadFinding } from './doctor-findings.ts';

const example = join(REPOSITORY, 'examples/pytorch');
const manifest = (file: string): string => readFileSync(join(example, file), 'utf8');
const [queue, pool] = loadAll(manifest('pools.yaml')) as [object, WorkerPool];
const folder = mkdtempSync('/tmp/arpeggio-torch-');
const checkpoints = mkdtempSync('/tmp/arpeggio-checkpoints-');
const evaluation = { model: expect.stringMatching(/^tickets-/) as string, accuracy: 1, device: 'cpu' };
const rightResult = [evaluation, ['account', null, 'billing', 'delivery']];
const patiently = { timeout: 300_000, interval: 500 };
let pytorch: PyTorchInstallation;
let kubectl: Kubectl;
let api: KubeApi | undefined;
let plugin: Plugin;
let cluster: Cluster;

beforeAll(async () => void (pytorch = await pythonWithPyTorch()));
afterAll(async () => {
  api?.close();
  await stopFullLevel(folder);
  rmSync(checkpoints, { recursive: true });
});

test('`arpeggio run` trains a model and classifies with it, using the command from the README of the example', async () => {
  const page = readFileSync(join(REPOSITORY, 'examples/pytorch/README.md'), 'utf8');
  const words = /^arpeggio (run .*)$/m.exec(page)?.[1]?.split(' ') ?? [];
  const env = { MODEL: pytorch.model, CHECKPOINTS: checkpoints, OMP_NUM_THREADS: '1', PYTHONDONTWRITEBYTECODE: '1' };
  const args = [join(REPOSITORY, 'cli/main.ts'), ...words, '--python', pytorch.python];
  const printed = await runCommand(process.execPath, args, { cwd: example, env, timeoutMs: patiently.timeout });
  expect(JSON.parse(printed)).toMatchObject(rightResult);
});

interface Pod {
  readonly metadata: { readonly name: string; readonly deletionTimestamp?: string };
  readonly status: { readonly containerStatuses?: readonly { ready: boolean; restartCount: number }[] };
}

const apply = (...items: readonly unknown[]) =>
  kubectl.run(['apply', '-f', '-'], JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));

async function statusOf<Status = WorkflowStatus>(path: string): Promise<Status | undefined> {
  const object = await api?.expect('GET', `/apis/arpeggio.dev/v1alpha1/namespaces/default/${path}`);
  return (object as { status?: Status }).status;
}

/** The number of restarts of each ready pod, by its name. */
async function readyPods(): Promise<Record<string, number>> {
  const { items } = (await api?.expect('GET', '/api/v1/namespaces/default/pods')) as { items: readonly Pod[] };
  return Object.fromEntries(
    items.flatMap(({ metadata, status: { containerStatuses: [worker] = [] } }) =>
      worker?.ready === true && metadata.deletionTimestamp === undefined ? [[metadata.name, worker.restartCount]] : [],
    ),
  );
}

async function untilReady(count: number): Promise<Record<string, number>> {
  await expect.poll(async () => Object.keys(await readyPods()), patiently).toHaveLength(count);
  return readyPods();
}

/** Applies the example's pool with the test's volumes and faults. */
function applyPool(changes: object = {}): Promise<unknown> {
  const volumes = [
    ...(pool.spec.volumes ?? []),
    { name: 'pytorch', mountPath: '/pytorch', readOnly: true, persistentVolumeClaim: { claimName: 'pytorch' } },
    { name: 'code', mountPath: '/app', configMap: { name: 'code' } },
  ];
  // The cluster's GPUs are simulated, which doctor would report.
  const accelerator = { ...pool.spec.accelerator, check: 'Skip' };
  return apply({
    ...pool,
    spec: { ...pool.spec, celery: { ...pool.spec.celery, app: 'faults' }, accelerator, volumes, ...changes },
  });
}

/** Creates a claim like the example's, for a folder of this machine. */
function provideVolume(name: string, path: string): Promise<unknown> {
  const kind = { capacity: { storage: '1Gi' }, accessModes: ['ReadWriteMany'], storageClassName: 'standard' };
  const spec = { ...kind, hostPath: { path }, claimRef: { namespace: 'default', name } };
  const claim = { ...(load(manifest('volume.yaml')) as object), metadata: { name } };
  return apply({ apiVersion: 'v1', kind: 'PersistentVolume', metadata: { name }, spec }, claim);
}

function start(name: string, timeLimit = '1h', changes: object = {}): Promise<unknown> {
  const text = manifest('workflow.yaml').replace('timeLimit: 1h', `timeLimit: ${timeLimit}`);
  const workflow = load(text) as { spec: object };
  return apply({ ...workflow, metadata: { name }, spec: { ...workflow.spec, ...changes } });
}

/** Starts a run whose training lasts until `speedUp`. Resolves to its pod, after its first checkpoint. */
async function startSlowly(name: string, timeLimit?: string): Promise<string> {
  const mark = join(checkpoints, 'training');
  rmSync(mark, { force: true });
  writeFileSync(join(checkpoints, 'slow'), '');
  await start(name, timeLimit);
  let pod = '';
  await expect.poll(() => (pod = existsSync(mark) ? readFileSync(mark, 'utf8') : ''), patiently).not.toBe('');
  return pod;
}

const speedUp = (): void => rmSync(join(checkpoints, 'slow'), { force: true });
const trainingOf = (status?: WorkflowStatus) => status?.steps?.find(({ task }) => task === 'tasks.train');

/** Resolves to the attempt of the training that succeeded, and the epoch at which it resumed. */
async function expectRightEnd(name: string): Promise<{ attempt: number; resumedAt: number }> {
  await expect.poll(() => statusOf(`workflows/${name}`), patiently).toHaveProperty('finishedAt');
  const status = await statusOf(`workflows/${name}`);
  expect(status, JSON.stringify(status)).toMatchObject({ state: 'Succeeded', result: rightResult });
  const [{ resumed_at: resumedAt }] = status?.result as [{ resumed_at: number }];
  return { attempt: trainingOf(status)?.attempt ?? 0, resumedAt };
}

describe('the PyTorch example on real pods', () => {
  const [one, two] = [1, 2].map((count) => ({ autoscaling: { minReplicas: count, maxReplicas: count } }));

  beforeAll(async () => {
    const images = (await buildImages()).filter(({ name }) => name === OPERATOR_IMAGE || name === REDIS_IMAGE);
    images.push(await buildUserImage(join(import.meta.dirname, 'pytorch'), pool.spec.image ?? ''));
    cluster = await openFullCluster(folder);
    kubectl = kubectlFor(cluster);
    api = openKubeApi(cluster.kubeconfigPath);
    plugin = pluginOf(cluster, await buildPlugin());
    for (const image of images) await cluster.loadImage(image);
    await installArpeggio(cluster, kubectl, { namespaces: ['default'], operator: images[0]! });
    chmodSync(checkpoints, 0o777);
    copyFileSync(join(await standInDriver(), 'lib64/libcuda.so.1'), join(checkpoints, 'libcuda.so.1'));
    setDriverState(join(checkpoints, 'driver-state'), {});
    await provideVolume('checkpoints', checkpoints);
    await provideVolume('pytorch', pytorch.folder);
    const files = [
      join(example, 'tasks.py'),
      join(example, 'tickets.csv'),
      join(import.meta.dirname, 'pytorch/faults.py'),
    ];
    await kubectl.run(['create', 'configmap', 'code', ...files.map((file) => `--from-file=${file}`)]);
    await apply(queue);
    await applyPool();
  });

  afterEach(async ({ task }) => {
    speedUp();
    if (task.result?.state !== 'fail') return;
    console.log((await plugin('doctor')).stdout);
    console.log(await kubectl.run(['logs', '-l', 'arpeggio.dev/pool', '--prefix', '--tail=60']));
  });

  test('a worker pool scaled to zero starts a pod, and the Workflow succeeds', async () => {
    await expect.poll(() => statusOf('workerpools/tickets'), patiently).toMatchObject({ replicas: 0 });
    await start('from-zero');
    expect(await expectRightEnd('from-zero')).toEqual({ attempt: 0, resumedAt: 0 });
    await expectNoBadFinding(cluster, 'default');
  });

  test('after a cancelled training, the same pod completes the next Workflow', async () => {
    await applyPool(one);
    await expect.poll(() => statusOf('workerpools/tickets'), patiently).toMatchObject({ replicas: 1 });
    const pods = await untilReady(1);
    await startSlowly('cancelled');
    await plugin('cancel', 'cancelled');
    await expect.poll(() => statusOf('workflows/cancelled'), patiently).toMatchObject({ state: 'Cancelled' });
    expect(await statusOf('workflows/cancelled')).not.toHaveProperty('notStopped');
    speedUp();
    await start('after-cancel');
    await expectRightEnd('after-cancel');
    expect(await readyPods()).toEqual(pods);
  });

  test('a training that exceeds its time limit is retried from its checkpoint in the same pod', async () => {
    const pods = await readyPods();
    await startSlowly('limited', '30s');
    await expect
      .poll(async () => trainingOf(await statusOf('workflows/limited'))?.attempt ?? 0, patiently)
      .toBeGreaterThan(0);
    speedUp();
    expect((await expectRightEnd('limited')).resumedAt).toBeGreaterThanOrEqual(10);
    expect(await readyPods()).toEqual(pods);
  });

  test('an evicted training resumes in a new pod without using a retry, and the Workflow shows the interruption', async () => {
    const name = await startSlowly('evicted');
    const eviction = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name } };
    await api?.expect('POST', `/api/v1/namespaces/default/pods/${name}/eviction`, eviction);
    await kubectl.run(['wait', '--for=delete', `pod/${name}`, '--timeout=100s']);
    speedUp();
    const { attempt, resumedAt } = await expectRightEnd('evicted');
    expect(attempt).toBe(0);
    expect(resumedAt).toBeGreaterThan(10);
    expect((await plugin('why', 'evicted')).stdout).toContain('1 attempt of tasks.train was interrupted');
    expect((await plugin('tasks', '--state', 'requeued')).stdout).toContain('Interrupted');
  });

  test('an item that kills the CUDA context fails alone, and no container restarts', async () => {
    const pods = await untilReady(1);
    writeFileSync(join(checkpoints, 'asserts'), '');
    await start('bad-item');
    await expectRightEnd('bad-item');
    rmSync(join(checkpoints, 'asserts'));
    // The TaskQueue retries the item three times. Before those four runs, it may have been in a batch.
    await expect
      .poll(async () => (await plugin('why', 'pool/tickets')).stdout, patiently)
      .toMatch(/replaced [45] times, .* because tasks.classify ended with a dead CUDA context/);
    expect(await readyPods()).toEqual(pods);
    await expectNoBadFinding(cluster, 'default');
  });

  test('a rollout whose model cannot load stops at the first pod and names the error, and a Workflow runs on the old pods only with `waitForRelease: Preferred`', async () => {
    await applyPool(two);
    const before = await untilReady(2);
    await applyPool({ ...two, env: [...(pool.spec.env ?? []), { name: 'MODEL', value: '/models/missing' }] });
    const failure = { reason: 'StartupFailed', message: expect.stringContaining('/models/missing') as string };
    await expect
      .poll(() => statusOf('workerpools/tickets'), patiently)
      .toMatchObject({ template: { state: 'Failed', failure } });
    await start('broken-release');
    await expect.poll(() => statusOf('workflows/broken-release'), patiently).toHaveProperty('state', 'ReleaseFailed');
    await start('older-release', '1h', { waitForRelease: 'Preferred' });
    await expectRightEnd('older-release');
    // One old pod made room for the release, and is restored. The other was never stopped.
    const kept = Object.entries(await untilReady(2)).filter(([name]) => name in before);
    expect(kept).toHaveLength(1);
    expect(before).toMatchObject(Object.fromEntries(kept));
    expect((await plugin('why', 'pool/tickets')).stdout).toContain('/models/missing');
  });
});
