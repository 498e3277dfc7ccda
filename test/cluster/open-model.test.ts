// `examples/open-model` on real pods, with llama.cpp's server and a real model on the CPU. There is no real GPU: the node
// only offers the resource.
import { mkdtempSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { load, loadAll } from 'js-yaml';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import type { WorkerPool, WorkerPoolStatus } from '#core/resources/worker-pool/worker-pool.ts';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import { openFullCluster } from '../../tools/cluster/cluster.ts';
import { REPOSITORY } from '../../tools/cluster/folders.ts';
import { buildImages, OPERATOR_IMAGE } from '../../tools/cluster/images.ts';
import { openKubeApi, type KubeApi } from '../../tools/cluster/kube-api.ts';
import { REDIS_IMAGE } from '../../tools/cluster/redis-image.ts';
import { stopFullLevel } from '../../tools/cluster/teardown.ts';
import { buildUserImage } from '../../tools/cluster/user-image.ts';
import { installArpeggio } from '../../tools/demo/install.ts';
import { kubectlFor, type Kubectl } from '../../tools/demo/kubectl.ts';
import { buildPlugin, pluginOf, type Plugin } from '../support/kubernetes/kubectl-plugin.ts';
import { provideLlamaCpp } from './open-model/llama-cpp.ts';

const example = join(REPOSITORY, 'examples/open-model');
const [queue, pool] = loadAll(readFileSync(join(example, 'pools.yaml'), 'utf8')) as [object, WorkerPool];
const workflow = load(readFileSync(join(example, 'workflow.yaml'), 'utf8')) as { spec: { map: object } };
const { image = '', volumes = [], sidecars: [server] = [], initContainers: [fetcher] = [] } = pool.spec;
const folder = mkdtempSync('/tmp/arpeggio-model-');
const patiently = { timeout: 300_000, interval: 500 };
const capitals = ['Paris', 'Tokyo', 'Rome'].map((city) => expect.stringContaining(city) as string);
let kubectl: Kubectl;
let api: KubeApi | undefined;
let plugin: Plugin;

const apply = (...items: readonly unknown[]) =>
  kubectl.run(['apply', '-f', '-'], JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));

async function statusOf<Status = WorkflowStatus>(path: string): Promise<Status | undefined> {
  const object = await api?.expect('GET', `/apis/arpeggio.dev/v1alpha1/namespaces/default/${path}`);
  return (object as { status?: Status }).status;
}

const poolStatus = () => statusOf<WorkerPoolStatus>('workerpools/answers');
const podNames = async () => (await kubectl.run(['get', 'pods', '-l', 'arpeggio.dev/pool', '-o', 'name'])).trim();
const llamaMount = { name: 'llama', mountPath: '/llama', readOnly: true };
const llamaClaim = { persistentVolumeClaim: { claimName: 'llama' } };

/** Applies the example's pool, with the volume that has the server and with the test's address for the weights. */
function applyPool(changes: object = {}, ofServer: object = {}): Promise<unknown> {
  const substitutes = {
    volumes: [...volumes, { ...llamaMount, ...llamaClaim }],
    sidecars: [{ ...server, volumeMounts: [...(server?.volumeMounts ?? []), llamaMount], ...ofServer }],
    initContainers: [{ ...fetcher, env: [{ name: 'WEIGHTS_URL', value: 'http://weights:8000/model.gguf' }] }],
  };
  return apply({ ...pool, spec: { ...pool.spec, ...substitutes, ...changes } });
}

function serveWeights(path: string): Promise<unknown> {
  const kind = { accessModes: ['ReadWriteMany'], storageClassName: 'standard' };
  const size = { storage: '2Gi' };
  const volume = { ...kind, capacity: size, hostPath: { path }, claimRef: { namespace: 'default', name: 'llama' } };
  const command = ['python', '-m', 'http.server', '--directory', '/llama/weights'];
  const readinessProbe = { tcpSocket: { port: 8000 }, periodSeconds: 1 };
  const containers = [{ name: 'files', image, command, volumeMounts: [llamaMount], readinessProbe }];
  const object = (of: string, name: string, spec: object) => ({
    apiVersion: 'v1',
    kind: of,
    metadata: { name, labels: { app: name } },
    spec,
  });
  return apply(
    object('PersistentVolume', 'llama', volume),
    object('PersistentVolumeClaim', 'llama', { ...kind, resources: { requests: size } }),
    object('Pod', 'weights', { containers, volumes: [{ name: 'llama', ...llamaClaim }] }),
    object('Service', 'weights', { selector: { app: 'weights' }, ports: [{ port: 8000 }] }),
  );
}

async function untilEnd(name: string): Promise<WorkflowStatus | undefined> {
  await expect.poll(() => statusOf(`workflows/${name}`), patiently).toHaveProperty('finishedAt');
  return statusOf(`workflows/${name}`);
}

beforeAll(async () => {
  const llama = await provideLlamaCpp();
  const images = (await buildImages()).filter(({ name }) => name === OPERATOR_IMAGE || name === REDIS_IMAGE);
  images.push(await buildUserImage(example, image));
  images.push(await buildUserImage(join(import.meta.dirname, 'open-model'), server?.image ?? ''));
  const cluster = await openFullCluster(folder);
  kubectl = kubectlFor(cluster);
  api = openKubeApi(cluster.kubeconfigPath);
  plugin = pluginOf(cluster, await buildPlugin());
  for (const each of images) await cluster.loadImage(each);
  await installArpeggio(cluster, kubectl, { namespaces: ['default'], operator: images[0]! });
  await serveWeights(llama);
  await kubectl.run(['wait', '--for=condition=Ready', 'pod/weights', '--timeout=100s']);
  await apply(queue);
  await applyPool();
});

afterEach(async ({ task }) => {
  if (task.result?.state !== 'fail') return;
  console.log((await plugin('doctor')).stdout, await kubectl.run(['get', 'pods']));
  console.log(await kubectl.run(['logs', '-l', 'arpeggio.dev/pool', '--all-containers', '--prefix', '--tail=30']));
});

afterAll(async () => {
  api?.close();
  await stopFullLevel(folder);
});

test('a pool at zero starts a pod that fetches its weights, and the model answers', async () => {
  await expect.poll(poolStatus, patiently).toMatchObject({ replicas: 0 });
  await kubectl.run(['apply', '-f', join(example, 'workflow.yaml')]);
  expect(await untilEnd('answers')).toMatchObject({ state: 'Succeeded', result: capitals });
});

/** The containers of a pod share their processes. */
const killServer = `import glob, os
for path in glob.glob('/proc/[0-9]*/comm'):
    if open(path).read() == 'llama-server\\n': os.kill(int(path.split('/')[2]), 9)`;

test('no task fails when the server is killed in the middle of a run, and the same pod continues', async () => {
  const pod = await podNames();
  const over = Array.from({ length: 12 }, (_, at) => `Tell a long story about ${at + 2} cats.`);
  const map = { ...workflow.spec.map, over, kwargs: { max_tokens: 60 } };
  await apply({ ...workflow, metadata: { name: 'killed' }, spec: { ...workflow.spec, map } });
  await expect.poll(poolStatus, patiently).toMatchObject({ slots: { busy: 4 } });
  await kubectl.run(['exec', pod, '-c', 'worker', '--', 'python', '-c', killServer]);
  expect(await untilEnd('killed')).toMatchObject({
    state: 'Succeeded',
    result: over.map(() => expect.any(String) as string),
  });
  await expect.poll(async () => (await plugin('tasks', '--state', 'lost')).stdout, patiently).toContain('a server of');
  expect((await plugin('tasks', '--state', 'failed')).stdout).not.toContain('tasks.answer');
  expect(await podNames()).toContain(pod);
});

test('a server that holds all GPUs of the cluster gets a new release', async () => {
  const onGpus = { accelerator: { container: 'model', count: 2 }, neededSidecars: undefined };
  for (const name of ['first', 'second']) {
    await applyPool(onGpus, { env: [{ name: 'RELEASE', value: name }] });
    await apply({ ...workflow, metadata: { name }, spec: { ...workflow.spec, waitForRelease: 'Required' } });
    expect(await untilEnd(name)).toMatchObject({ state: 'Succeeded', result: capitals });
    const fields = '{.items[*].spec.initContainers[1].env[0].value} {..limits.nvidia\\.com/gpu}';
    const pods = () => kubectl.run(['get', 'pods', '-l', 'arpeggio.dev/pool', '-o', `jsonpath=${fields}`]);
    await expect.poll(pods, patiently).toMatch(new RegExp(`^${name}( 2)+$`));
  }
  expect((await statusOf('workflows/second'))?.cost?.gpuSeconds?.running).toBeGreaterThan(0);
  await expect.poll(poolStatus, patiently).toMatchObject({ gpuUse: { unknownBecause: 'Sidecar' } });
});

test('`why` names a server that cannot start, and quotes its last output', async () => {
  await applyPool({}, { args: ['--model', '/models/missing.gguf', '--port', '8000'] });
  await expect
    .poll(async () => (await plugin('why', 'pool/answers')).stdout.replaceAll(/\s+/g, ' '), patiently)
    .toMatch(/container model of pod .* exited with code 1 .* its last output was: .*model/);
});
