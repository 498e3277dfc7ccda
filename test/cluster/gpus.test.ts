// GPU pools on real pods. NVIDIA's real device plugin offers the GPUs of the stand-in driver, which pods mount in the
// layouts of the GPU Operator and of GKE. No real GPU is used.
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { conditionOf } from '#core/reports/why/why.ts';
import { openFullCluster, type Cluster } from '../../tools/cluster/cluster.ts';
import { REPOSITORY } from '../../tools/cluster/folders.ts';
import { buildImages, CELERY_APP_IMAGE, WORKER_IMAGE } from '../../tools/cluster/images.ts';
import { openKubeApi, type KubeApi } from '../../tools/cluster/kube-api.ts';
import { stopFullLevel } from '../../tools/cluster/teardown.ts';
import { buildCeleryImage } from '../../tools/demo/celery-app.ts';
import { installArpeggio } from '../../tools/demo/install.ts';
import { kubectlFor } from '../../tools/demo/kubectl.ts';
import { openDevicePlugin, type DevicePlugin } from '../support/gpus/device-plugin.ts';
import { fallenOffTheBus, setDriverState, standInDriver, type StandInGpu } from '../support/gpus/stand-in-driver.ts';
import { buildPlugin, pluginOf } from '../support/kubernetes/kubectl-plugin.ts';

const folder = mkdtempSync('/tmp/arpeggio-gpus-');
/** The pods' claim, with the driver, its state and the gates of tasks. */
const volume = join(folder, 'volumes/volume-0');
const tasks = join(REPOSITORY, 'test/integration/worker-pools/gpu-tasks');
const patiently = { timeout: 240_000, interval: 1_000 };
const busy = { percent: 70, mebibytes: 2_048 };
let cluster: Cluster;
let api: KubeApi;
let devicePlugin: DevicePlugin;

const kubectl = (...words: string[]) => kubectlFor(cluster).run([...words]);
const arpeggio = async (...words: string[]) => (await pluginOf(cluster, await buildPlugin())(...words)).stdout;
const setGpus = (...gpus: StandInGpu[]) => setDriverState(join(volume, 'state'), { gpus });
const apply = (kind: string, name: string, spec: object, apiVersion = 'arpeggio.dev/v1alpha1') =>
  kubectlFor(cluster).run(['apply', '-f', '-'], JSON.stringify({ apiVersion, kind, metadata: { name }, spec }));
const read = async <T>(path: string) =>
  (await api.expect('GET', `/apis/arpeggio.dev/v1alpha1/namespaces/default/${path}`)) as T;
const poolNamed = (name: string) => read<WorkerPool>(`workerpools/${name}`);
const reasonOf = (name: string, type: string) => async () => conditionOf(await poolNamed(name), type)?.reason;
const statusOfRun = async (name: string) => (await read<Workflow>(`workflows/${name}`)).status;

beforeAll(async () => {
  const [operator, worker, , redis] = await buildImages();
  const celery = await buildCeleryImage();
  cluster = await openFullCluster(folder);
  api = openKubeApi(cluster.kubeconfigPath);
  for (const image of [operator!, worker!, redis!, celery]) await cluster.loadImage(image);
  cpSync(await standInDriver(), join(volume, 'driver'), { recursive: true, verbatimSymlinks: true });
  mkdirSync(join(volume, 'tasks'));
  for (const file of ['gpu_app.py', 'gpu-tasks.ts']) cpSync(join(tasks, file), join(volume, 'tasks', file));
  setGpus(busy, busy);
  const claim = { accessModes: ['ReadWriteMany'], volumeName: 'volume-0', resources: { requests: { storage: '1Gi' } } };
  await apply('PersistentVolumeClaim', 'node', claim, 'v1');
  devicePlugin = await openDevicePlugin(folder, join(volume, 'state'));
  await installArpeggio(cluster, kubectlFor(cluster), { namespaces: ['default'], operator: operator! });
}, 1_800_000);

afterAll(async () => {
  (api as KubeApi | undefined)?.close();
  await stopFullLevel(folder);
});

const mount = (subPath: string, mountPath: string) => ({ name: 'node', mountPath, subPath });
const libraries = ['libcuda.so', 'libnvidia-ml.so'];
const layouts = {
  GKE: [mount('driver', '/usr/local/nvidia')],
  'the GPU Operator': libraries.map((name) =>
    mount(`driver/lib64/${name}.1`, `/usr/lib/${archOf()}-linux-gnu/${name}.1`),
  ),
  // As on k3s without `runtimeClassName`.
  none: [],
};

function archOf(): string {
  return process.arch === 'arm64' ? 'aarch64' : 'x86_64';
}

async function applyPool(name: string, runtime: string, layout: keyof typeof layouts, spec: object = {}) {
  const env = { GPU_STAND_IN: '/node/state', PYTHONPATH: '/node/tasks', LD_LIBRARY_PATH: '/of/the/image' };
  const ofRuntime =
    runtime === 'Celery' ? { image: CELERY_APP_IMAGE, celery: { app: 'gpu_app' } } : { image: WORKER_IMAGE };
  await apply('TaskQueue', name, {});
  await apply('WorkerPool', name, {
    queues: [name],
    runtime,
    ...ofRuntime,
    accelerator: { check: 'Require' },
    drainTimeout: '5s',
    env: Object.entries(env).map(([variable, value]) => ({ name: variable, value })),
    volumes: [{ name: 'node', mountPath: '/node', persistentVolumeClaim: { claimName: 'node' } }],
    volumeMounts: [mount('tasks', '/app/tasks'), ...layouts[layout]],
    ...spec,
  });
}

async function offer(replicas: number): Promise<void> {
  await kubectl('delete', 'workerpools', '--all', '--cascade=foreground');
  setGpus(busy, busy);
  await devicePlugin.start(replicas);
  await expect.poll(allocatable, patiently).toBe(String(2 * replicas));
}

const allocatable = () =>
  kubectl('get', 'node', 'gpu', '-o', String.raw`jsonpath={.status.allocatable.nvidia\.com/gpu}`);

async function hold(run: string, queue: string): Promise<() => void> {
  await apply('Workflow', run, { defaultQueue: queue, task: 'hold', args: [`/node/${run}`] });
  await expect.poll(() => existsSync(join(volume, run)), patiently).toBe(true);
  return () => rmSync(join(volume, run));
}

/** The index of the GPU that the device plugin gave to the only pod of a pool. */
async function gpuOfPool(name: string): Promise<number> {
  const path = 'jsonpath={.items[0].status.containerStatuses[0].allocatedResourcesStatus[0].resources[0].resourceID}';
  const id = () => kubectl('get', 'pods', '-l', `arpeggio.dev/pool=${name}`, '-o', path);
  await expect.poll(id, patiently).toMatch(/^GPU-/);
  return Number((await id()).split('::')[0]?.at(-1));
}

/** While a GPU is off the bus, the device plugin fails every allocation, so the kubelet rejects each new pod. */
async function expectRejectionAndRepair(name: string): Promise<void> {
  const report = /node gpu rejects the pool's pods: .*GPU is lost.*kubectl cordon gpu/;
  const ready = async () => conditionOf(await poolNamed(name), 'Ready');
  await expect
    .poll(ready, patiently)
    .toMatchObject({ reason: 'Stuck', message: expect.stringMatching(report) as string });
  for (const path of [`taskqueues/${name}`, `workflows/${name}-second`])
    await expect.poll(async () => JSON.stringify(await read(path)), patiently).toMatch(report);
  for (const output of [await arpeggio('why', `pool/${name}`), await arpeggio('doctor')]) {
    expect(output).toContain('kubectl cordon gpu');
    expect(output).not.toContain('kubectl delete pod');
  }
  setGpus(busy, busy);
  await devicePlugin.start(1);
}

const pools = [
  ['py', 'Celery'],
  ['ts', 'TypeScript'],
] as const;
const forBoth = (run: (name: string, runtime: string) => Promise<unknown>) =>
  Promise.all(pools.map(([name, runtime]) => run(name, runtime)));

describe('a worker pool whose pods get whole GPUs', () => {
  test('runs tasks with the NVIDIA driver that GKE installs, and reports its GPU utilization', async () => {
    await offer(1);
    const page = readFileSync(join(REPOSITORY, 'docs/operate/gpus-and-nodes.md'), 'utf8');
    const confirm = /^kubectl (wait .*)$/m.exec(page)?.[1] ?? '';
    await forBoth(async (name, runtime) => {
      await applyPool(name, runtime, 'GKE', { autoscaling: { maxReplicas: 1 }, verifyTemplate: true });
      await kubectl(...confirm.replace('NAME', name).split(' '));
      await apply('Workflow', `${name}-describe`, { defaultQueue: name, task: 'describe' });
      const result = { device: 'cuda', searchPath: '/of/the/image:/usr/local/nvidia/lib64' };
      await expect.poll(() => statusOfRun(`${name}-describe`), patiently).toMatchObject({ result });
      const release = await hold(`${name}-train`, name);
      const gpuUse = { meanPercent: 70, peakMemoryBytes: 2 ** 31 };
      await expect.poll(() => poolNamed(name), patiently).toMatchObject({ status: { gpuUse } });
      release();
      await expect.poll(() => statusOfRun(`${name}-train`), patiently).toMatchObject({ cost: { steps: [{ gpuUse }] } });
      expect(await arpeggio('why', `pool/${name}`)).toContain('mean GPU utilization is 70%');
      expect(await kubectl('get', 'poolcosts', name)).toMatch(/70% +2\.0 GiB/);
    });
  });

  test('reports in its status that its pod template does not work if the pods lack the GPU driver', async () => {
    await forBoth(async (name, runtime) => {
      await applyPool(name, runtime, 'none', { autoscaling: { maxReplicas: 1 }, verifyTemplate: true });
      const template = { state: 'Failed', failure: { reason: 'GpuUnusable' } };
      await expect.poll(() => poolNamed(name), patiently).toMatchObject({ status: { template } });
      await expect.poll(reasonOf(name, 'GpusUsable'), patiently).toBe('DriverMissing');
      expect(await arpeggio('why', `pool/${name}`)).toMatch(/on\s+node\s+gpu:\s+libcuda.*runtimeClassName:\s+nvidia/s);
    });
  });

  test("adds a pod when a pod's GPU fails under NVIDIA's GPU Operator, and lets the affected pod finish its task", async () => {
    for (const [name, runtime] of pools) {
      await offer(1);
      await applyPool(name, runtime, 'the GPU Operator', { concurrency: 2, autoscaling: { maxReplicas: 2 } });
      const release = await hold(`${name}-first`, name);
      // For the Celery pod, only the device plugin notices the fault: a double-bit error of the memory.
      const lost = await gpuOfPool(name);
      const fault = runtime === 'Celery' ? { xid: 48 } : fallenOffTheBus;
      setGpus(...[0, 1].map((index) => (index === lost ? fault : busy)));
      await expect.poll(allocatable, patiently).toBe('1');
      await expect.poll(reasonOf(name, 'Ready'), patiently).toBe('GpuLost');
      const pod = (await poolNamed(name)).status?.gpuFaults?.[0]?.pod ?? '';
      expect(await arpeggio('doctor')).toContain(`kubectl delete pod -n default ${pod}`);
      await apply('Workflow', `${name}-second`, { defaultQueue: name, task: 'describe' });
      // The scheduler counts the old pod against the node's one healthy GPU, so the new pod has to wait for it.
      await expect.poll(reasonOf(name, 'PodsSchedulable'), patiently).toBe('Unschedulable');
      release();
      await expect.poll(() => statusOfRun(`${name}-first`), patiently).toMatchObject({ state: 'Succeeded' });
      expect((await statusOfRun(`${name}-second`))?.state).not.toBe('Succeeded');
      await kubectl('delete', 'pod', pod);
      if (fault === fallenOffTheBus) await expectRejectionAndRepair(name);
      await expect.poll(() => statusOfRun(`${name}-second`), patiently).toMatchObject({ result: { device: 'cuda' } });
      await expect.poll(reasonOf(name, 'Ready'), patiently).not.toBe('GpuLost');
    }
  });
});

test('a worker pool on time-sliced GPUs passes the GPU health check, and shows its GPU utilization as unknown', async () => {
  await offer(4);
  await forBoth(async (name, runtime) => {
    await applyPool(name, runtime, 'the GPU Operator');
    const release = await hold(`${name}-sliced`, name);
    await expect.poll(reasonOf(name, 'GpusUsable'), patiently).toBe('Verified');
    await expect
      .poll(() => poolNamed(name), patiently)
      .toMatchObject({ status: { gpuUse: { unknownBecause: 'Shared' } } });
    expect(await arpeggio('why', `pool/${name}`)).toMatch(/utilization\s+is\s+unknown/);
    release();
    await expect.poll(() => statusOfRun(`${name}-sliced`), patiently).toMatchObject({ cost: { settled: true } });
    expect(JSON.stringify((await statusOfRun(`${name}-sliced`))?.cost)).not.toContain('gpuUse');
  });
});
