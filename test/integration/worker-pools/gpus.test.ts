// The check and the measurement of GPUs, with real workers and the stand-in driver. `test/cluster/gpus.test.ts` has real
// pods and NVIDIA's device plugin.
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Client } from 'arpeggio/client';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { costLimits } from '#core/reports/cost/cost-limits.ts';
import type { GpuSettings } from '#core/pools/gpu-report.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { formatWhyOnOneLine } from '#core/reports/why/combine-explanations.ts';
import { findTroubles } from '#core/reports/why/doctor/troubles.ts';
import { whyPool } from '#core/reports/why/pools/why-pool.ts';
import { conditionOf } from '#core/reports/why/why.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { withGreenPools } from '../../support/celery/celery.ts';
import { withBroker } from '../../support/connection.ts';
import {
  fallenOffTheBus,
  needsReset,
  setDriverState,
  standInDriver,
  withoutReadings,
  type DriverState,
} from '../../support/gpus/stand-in-driver.ts';
import { readObject } from '../../support/kubernetes/conditions.ts';
import { openTestNamespace } from '../../support/kubernetes/namespace.ts';
import { startLaunched } from '../../support/launched-celery.ts';
import { startTestOperator } from '../../support/operator.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { borrowCluster, type BorrowedCluster } from '../../support/shared-clusters/borrow-cluster.ts';
import { inFullRun, isFullRun } from '../../support/vitest/full-run.ts';
import { sharedTempFolder } from '../../support/vitest/shared-temp-folder.ts';
import { startWorker } from '../../support/worker-process.ts';

const redis = redisFixture();
const rabbits = Array.from({ length: isFullRun ? 2 : 0 }, () => rabbitFixture());
const patiently = { timeout: 60_000 };
const tasks = join(import.meta.dirname, 'gpu-tasks');
const GIB = 2 ** 30;
let cluster: BorrowedCluster;
let operator: RunningOperator;
let driver: string;
let count = 0;

beforeAll(async () => {
  cluster = await borrowCluster();
  driver = await standInDriver();
  operator = await startTestOperator(cluster.chart, { environment: { ARPEGGIO_METRICS_PORT: '0' } });
});
afterAll(async () => {
  await operator.stop();
  await cluster.stop();
});

interface Pod {
  metadata: { name: string; uid: string };
  spec: { nodeName?: string; containers: [{ env: { name: string; value?: string }[] }] };
}

interface Options {
  readonly spec?: object;
  readonly state?: DriverState;
  /** Where the driver is. Default: on the search paths. */
  readonly layout?: 'GKE' | 'Nowhere';
  /** The CUDA libraries of the image, on its search path. */
  readonly libraries?: readonly string[];
  readonly hasCompatPackage?: boolean;
  readonly broker?: 'Redis' | 'RabbitMQ';
  readonly times?: Partial<GpuSettings>;
}

/** A pool with one simulated pod, whose worker is a local process with the variables of that pod. */
async function open(runtime: 'TypeScript' | 'prefork' | 'gevent' | 'solo', options: Options = {}) {
  const { api } = cluster;
  const name = `gpus-${(count += 1)}`;
  const folder = mkdtempSync(join(tmpdir(), 'arpeggio-gpus-'));
  const connection = withBroker(
    redis.connection(count),
    options.broker === 'RabbitMQ' ? rabbits.pop()!.url : undefined,
  );
  const space = await openTestNamespace(api, name, connection);
  const setState = (state: DriverState) => setDriverState(join(folder, 'state'), state);
  setState(options.state ?? {});
  const celery = runtime === 'TypeScript' ? {} : { runtime: 'Celery', celery: { app: 'gpu_app', pool: runtime } };
  await space.create('TaskQueue', name, {});
  await space.create('WorkerPool', name, {
    queues: [name],
    image: 'gpu:1',
    accelerator: {},
    ...celery,
    ...options.spec,
  });
  const pods = async () => ((await api.expect('GET', `/api/v1/namespaces/${name}/pods`)) as { items: Pod[] }).items;
  const client = new Client(connection);
  onTestFinished(async () => {
    await client.close();
    // The simulated nodes have only three GPUs.
    await api.expect('DELETE', `/apis/arpeggio.dev/v1alpha1/namespaces/${name}/workerpools/${name}`);
    await api.call('DELETE', `/apis/apps/v1/namespaces/${name}/deployments/${name}`);
    rmSync(folder, { recursive: true, force: true });
  });
  const pod = await vi.waitUntil(async () => (await pods()).find(({ spec }) => spec.nodeName), patiently);
  const variable = (of: string) => pod.spec.containers[0].env.find((each) => each.name === of)?.value ?? '{}';
  const times = { sampleMs: 100, retryMs: 300, ...options.times };
  const gkeFolder = options.layout === 'GKE' ? driver : folder;
  for (const library of options.libraries ?? []) writeFileSync(join(folder, library), '');
  const searchPath = [
    ...(options.hasCompatPackage === true ? [join(driver, 'compat')] : []),
    join(driver, 'lib64'),
    folder,
  ];
  const onPaths = { LD_LIBRARY_PATH: searchPath.join(':') };
  const env = {
    ARPEGGIO_POOL: name,
    ARPEGGIO_POD_NAMESPACE: name,
    ARPEGGIO_POD_NAME: pod.metadata.name,
    ARPEGGIO_GPUS: JSON.stringify({ ...(JSON.parse(variable('ARPEGGIO_GPUS')) as object), ...times, gkeFolder }),
    GPU_STAND_IN: join(folder, 'state'),
    ARPEGGIO_STATE_DIR: folder,
    ...(options.layout === undefined ? onPaths : { LD_LIBRARY_PATH: '/of/the/image' }),
  };
  const common = { connection, podUid: pod.metadata.uid, concurrency: Number(variable('ARPEGGIO_CONCURRENCY')), env };
  const start = async (command: { script?: string } = {}) => {
    if (runtime === 'TypeScript') {
      const worker = await startWorker({ ...common, tasks, queues: name });
      onTestFinished(() => worker.stop('SIGKILL').then(() => undefined));
      return worker;
    }
    const settings = JSON.parse(variable('ARPEGGIO_CELERY')) as Record<string, unknown>;
    const packages = runtime === 'gevent' ? { requirements: withGreenPools } : {};
    const app = join(tasks, 'gpu_app.py');
    const worker = await startLaunched({
      ...common,
      ...packages,
      ...command,
      app,
      queues: [name],
      pool: runtime,
      settings,
    });
    onTestFinished(() => worker.stop(0).then(() => undefined));
    return worker;
  };
  const read = async () => (await readObject(api, 'WorkerPool', name, name)) as unknown as WorkerPool;
  const send = (task: string, ...args: unknown[]) => client.task(task, { queue: name }).delay(...args);
  const gate = (of: string) => join(folder, of);
  return {
    name,
    space,
    pod: { name: pod.metadata.name, node: pod.spec.nodeName },
    pods,
    start,
    read,
    send,
    gate,
    setState,
    condition: async () => conditionOf(await read(), 'GpusUsable'),
    use: async () => (await read()).status?.gpuUse,
    begun: (of: string) => expect.poll(() => existsSync(gate(of)), patiently).toBe(true),
    /** Ends a task once it has run long enough for its run to show a cost. */
    finish: async (of: string) => {
      const heldMs = () => Date.now() - statSync(gate(of)).mtimeMs;
      await expect.poll(heldMs, patiently).toBeGreaterThan(1.5 * costLimits.minShownMs);
      rmSync(gate(of));
    },
    stepsOf: async (run: string) => {
      const cost = async () => ((await readObject(api, 'Workflow', name, run)) as unknown as Workflow).status?.cost;
      await expect.poll(cost, patiently).toMatchObject({ settled: true, steps: expect.any(Array) as unknown });
      return (await cost())?.steps ?? [];
    },
  };
}

const metrics = async () => (await fetch(`http://127.0.0.1:${String(operator.metricsPort)}/metrics`)).text();
const required = { accelerator: { check: 'Require' } };

test('`why` counts the processes that were replaced for a dead CUDA context, and neither the GPU nor the release is blamed', async () => {
  const pool = await open('solo', { spec: required });
  await pool.start();
  for (let call = 0; call < 2; call += 1)
    await expect((await pool.send('break_context')).get()).rejects.toThrow('device-side assert');
  await expect
    .poll(async () => formatWhyOnOneLine(whyPool(await pool.read())), patiently)
    .toMatch(/replaced 2 times, last at \S+ in pod \S+, because break_context ended with a dead CUDA context/);
  expect(await pool.condition()).toMatchObject({ status: 'True' });
  expect((await pool.read()).status).not.toMatchObject({ releaseHealth: { state: 'Failing' } });
});

describe.each(['prefork', 'TypeScript'] as const)('a %s worker pool with GPUs', (runtime) => {
  test('finds the GPU driver in the directory where GKE installs it, and reports GPU utilization for the pool and for a Workflow step', async () => {
    const pool = await open(runtime, { layout: 'GKE', state: { gpus: [{ percent: 60, mebibytes: 3_072 }] } });
    await pool.start();
    const searchPath = `/of/the/image:${driver}/lib64`;
    expect(await (await pool.send('describe')).get()).toEqual({ device: 'cuda', isInherited: false, searchPath });
    await expect.poll(pool.condition, patiently).toMatchObject({ status: 'True', reason: 'Verified' });

    await pool.space.create('Workflow', 'train', { defaultQueue: pool.name, task: 'hold', args: [pool.gate('a')] });
    await pool.begun('a');
    const figures = { meanPercent: 60, peakMemoryBytes: 3 * GIB };
    await expect.poll(pool.use, patiently).toMatchObject({ ...figures, untouchedSeconds: 0 });
    await pool.finish('a');
    expect(await pool.stepsOf('train')).toMatchObject([{ task: 'hold', gpuUse: figures }]);
    expect(formatWhyOnOneLine(whyPool(await pool.read()))).toContain(
      'utilization is 60% and peak GPU memory is 3.0 GiB',
    );
    expect(await metrics()).toMatch(new RegExp(`gpu_utilization_ratio{namespace="${pool.name}".*} 0.6\n`));
  });

  test('but no driver keeps taking tasks, and reports the error, the node and the remedy', async () => {
    const pool = await open(runtime, { layout: 'Nowhere' });
    await pool.start();
    expect(await (await pool.send('describe')).get()).toMatchObject({ device: 'cpu', searchPath: '/of/the/image' });
    await expect.poll(pool.condition, patiently).toMatchObject({ status: 'False', reason: 'DriverMissing' });
    const object = await pool.read();
    const sentence = new RegExp(`on node ${pool.pod.node}: libcuda.so.1: cannot open.*runtimeClassName: nvidia`);
    expect(whyPool(object).sentence).toMatch(sentence);
    expect(findTroubles({ pools: [object] }).map(({ why }) => why.cause)).toEqual(['GpuUnusable']);
    expect(object.status).toMatchObject({ why: 'DriverMissing', gpuUse: { unknownBecause: 'NoReading' } });
    expect(await metrics()).toContain(`worker_node="${pool.pod.node}",reason="DriverMissing",error="libcuda.so.1: `);
  });

  test('reports a lost GPU and its recovery, and keeps taking tasks', async () => {
    const pool = await open(runtime);
    await pool.start();
    pool.setState({ gpus: [fallenOffTheBus] });
    await expect.poll(pool.condition, patiently).toMatchObject({ reason: 'GpuLost' });
    expect(whyPool(await pool.read()).command).toBe(`kubectl delete pod -n ${pool.name} ${pool.pod.name}`);
    await (await pool.send('describe')).get();
    pool.setState({});
    await expect.poll(pool.condition, patiently).toMatchObject({ reason: 'Verified' });
    pool.setState({ gpus: [needsReset] });
    await expect.poll(async () => (await pool.condition())?.message, patiently).toMatch(/requires reset.*--gpu-reset/);
    pool.setState({});
    await expect.poll(pool.condition, patiently).toMatchObject({ reason: 'Verified' });
    // As after `systemctl daemon-reload`.
    pool.setState({ nvml: 999 });
    await expect.poll(async () => (await pool.condition())?.message, patiently).toMatch(/is lost.*Unknown Error/);
  });

  test('and a required GPU health check starts its worker only once the GPUs are available', async () => {
    const pool = await open(runtime, { spec: required, state: { gpus: [] } });
    await expect(pool.start()).rejects.toThrow(/DevicesMissing/);
    const task = await pool.send('describe');
    const starting = pool.start();
    await expect.poll(pool.condition, patiently).toMatchObject({ status: 'Unknown' });
    pool.setState({});
    await starting;
    expect(await task.get()).toMatchObject({ device: 'cuda' });
  });

  test.each<[string, Options, RegExp]>([
    ['GpuLost', { state: { gpus: [needsReset] } }, /GpuLost.*GPU requires reset/],
    ['DriverTooOld', { libraries: ['libcudart.so.13'] }, /DriverTooOld.*supports CUDA 12.8, but the image has CUDA 13/],
  ])('and a required GPU health check does not start its worker: %s', async (_reason, options, error) => {
    const pool = await open(runtime, { ...options, spec: required });
    await expect(pool.start()).rejects.toThrow(error);
  });

  test.each<readonly [string, Options, string]>([
    ['CUDA 13 and an older cuBLAS', { libraries: ['libcudart.so.13', 'libcublas.so.12'] }, 'Unknown'],
    ...inFullRun(
      [
        'CUDA 13 and a forward-compatibility package',
        { libraries: ['libcudart.so.13'], hasCompatPackage: true },
        'True',
      ],
      ['a later CUDA 12', { libraries: ['libcudart.so.12.9.79'] }, 'True'],
    ),
  ])('and a driver for CUDA 12.8 passes a required check if its image has %s', async (_what, options, status) => {
    const pool = await open(runtime, { ...options, spec: required });
    await pool.start();
    const message = expect.stringMatching(
      status === 'True' ? /loads and starts/ : /CUDA 13 beside an older one/,
    ) as string;
    await expect.poll(pool.condition, patiently).toMatchObject({ status, message });
  });

  test.each([{ nvml: 'Hang' }, ...inFullRun({ nvml: 'Crash' } as const)] as const)(
    'whose health check is required keeps taking tasks while the driver hangs or crashes: %j',
    async (state) => {
      const pool = await open(runtime, { spec: required, times: { timeoutMs: 5_000 } });
      await pool.start();
      pool.setState(state);
      await expect.poll(pool.use, patiently).toMatchObject({ unknownBecause: 'NoReading' });
      await (await pool.send('describe')).get();
      expect(await pool.use()).not.toHaveProperty('meanPercent');
      expect(await pool.condition()).toMatchObject({ status: 'True' });
    },
  );

  test.each(
    inFullRun(
      ['DriverUnresponsive', { cuda: 'Hang', nvml: 'Hang' }, /did not respond within 5 s/] as const,
      ['DriverFailed', { cuda: 'Crash', nvml: 'Crash' }, /crashed/] as const,
      ['DriverFailed', { cuda: 803, nvml: 18 }, /mismatch/i] as const,
      ['GpuLost', { gpus: [fallenOffTheBus] }, /GPU is lost/] as const,
    ) as readonly (readonly [string, DriverState, RegExp])[],
  )(
    'keeps taking tasks and reports the reason %s if the GPU driver is faulty from the start: %j',
    async (reason, state, error) => {
      const pool = await open(runtime, { state, times: { timeoutMs: 5_000 } });
      await pool.start();
      await expect.poll(pool.condition, patiently).toMatchObject({ reason });
      expect((await pool.condition())?.message).toMatch(error);
      await pool.send('hold', pool.gate('a'));
      await pool.begun('a');
    },
  );

  test.each(inFullRun(['Mig', { migDevices: 1 }] as const, ['Shared', { processes: 1 }] as const))(
    'shows no utilization for a GPU that is partitioned or shared: %s',
    async (unknownBecause, gpu) => {
      const pool = await open(runtime, { state: { gpus: [{ ...gpu, percent: 90, mebibytes: 1_024 }] } });
      await pool.start();
      await pool.space.create('Workflow', 'train', { defaultQueue: pool.name, task: 'hold', args: [pool.gate('a')] });
      await pool.begun('a');
      const memory = unknownBecause === 'Mig' ? { peakMemoryBytes: GIB } : undefined;
      await expect.poll(pool.use, patiently).toMatchObject({ unknownBecause, ...memory });
      await expect.poll(async () => (await pool.read()).status?.slots?.busy, patiently).toBe(1);
      expect(await pool.use()).not.toHaveProperty('meanPercent');
      expect(formatWhyOnOneLine(whyPool(await pool.read()))).toContain('utilization is unknown');
    },
  );
});

test.each([
  ['prefork', 'Redis'],
  ['TypeScript', 'Redis'],
  ...inFullRun(['prefork', 'RabbitMQ'], ['TypeScript', 'RabbitMQ'], ['gevent', 'Redis'], ['solo', 'Redis']),
] as const)(
  'a %s pod on %s that loses a required GPU finishes its task and takes no more, and its pool starts another pod',
  async (runtime, broker) => {
    const concurrency = runtime === 'solo' ? 1 : 2;
    const autoscaling = { minReplicas: 1, maxReplicas: 2 };
    const pool = await open(runtime, { broker, spec: { ...required, concurrency, autoscaling } });
    const worker = await pool.start();
    const held = await pool.send('hold', pool.gate('a'));
    await pool.begun('a');
    pool.setState({ gpus: [fallenOffTheBus] });
    await expect
      .poll(async () => conditionOf(await pool.read(), 'Ready'), patiently)
      .toMatchObject({ reason: 'GpuLost' });
    const object = await pool.read();
    expect(object.status).toMatchObject({ readyReplicas: 0, replicas: 1, gpuFaults: [{ takesTasks: false }] });
    expect(findTroubles({ pools: [object] }).map(({ why }) => why.command)).toEqual([
      `kubectl delete pod -n ${pool.name} ${pool.pod.name}`,
    ]);

    await pool.send('hold', pool.gate('b'));
    rmSync(pool.gate('a'));
    await held.get();
    await expect.poll(async () => (await pool.pods()).length, patiently).toBe(2);
    await expect.poll(async () => (await pool.read()).status?.lastDecision?.replicas, patiently).toBe(2);
    expect([existsSync(pool.gate('b')), worker.child.exitCode]).toEqual([false, null]);
    expect(worker.output()).toContain('this pod takes no more tasks');
  },
);

test("an attached worker compares the driver with the CUDA runtime in its app's packages", async () => {
  const pool = await open('prefork', { spec: required });
  const packages = pool.gate('packages');
  mkdirSync(join(packages, 'nvidia/cu13/lib'), { recursive: true });
  writeFileSync(join(packages, 'nvidia/cu13/lib/libcudart.so.13'), '');
  const script = `PYTHONPATH=$PYTHONPATH:${packages} exec "$0" -m celery "$@"`;
  await expect(pool.start({ script })).rejects.toThrow(/DriverTooOld/);
});

test.each([[1, { meanPercent: 60 }] as const, ...inFullRun([2, { unknownBecause: 'Shared' }] as const)])(
  'an attached worker whose app opens CUDA on import is not taken for another pod: the GPU has %d processes',
  async (processes, use) => {
    const pool = await open('prefork', { state: { gpus: [{ processes, percent: 60 }] } });
    await pool.start({ script: 'OPEN_CUDA_ON_IMPORT=1 exec "$0" -m celery "$@"' });
    await pool.send('hold', pool.gate('a'));
    await expect.poll(pool.use, patiently).toMatchObject(use);
  },
);

test.each(inFullRun('prefork', 'gevent'))(
  'an attached %s worker that has waited for a required GPU restarts, so that its app finds the GPU',
  async (runtime) => {
    const log = join(sharedTempFolder(), `gpu-wait-${runtime}.log`);
    const launch = { script: `exec 2>${log}; "$0" -m celery "$@"; code=$?; cat ${log}; exit $code` };
    const pool = await open(runtime, { spec: required, layout: 'GKE', state: { gpus: [] } });
    await expect(pool.start(launch)).rejects.toThrow(/DevicesMissing/);
    const waiting = expect(pool.start(launch)).rejects.toThrow('its app was imported without them');
    await expect.poll(() => readFileSync(log, 'utf8'), patiently).toContain('the pod is waiting');
    pool.setState({});
    await waiting;
    await pool.start(launch);
    expect(await (await pool.send('describe')).get()).toMatchObject({ device: 'cuda' });
    await expect.poll(pool.condition, patiently).toMatchObject({ reason: 'Verified' });
  },
);

test.each(['prefork', ...inFullRun('TypeScript' as const)] as const)(
  'a %s pod whose GPU stops showing its utilization has lost it only if CUDA no longer starts',
  async (runtime) => {
    const pool = await open(runtime);
    await pool.start();
    pool.setState({ gpus: [withoutReadings] });
    await expect.poll(pool.use, patiently).toMatchObject({ unknownBecause: 'NoReading' });
    expect(await pool.condition()).toMatchObject({ reason: 'Verified' });
    pool.setState({});
    await expect.poll(pool.use, patiently).not.toHaveProperty('unknownBecause');
    pool.setState({ cuda: 999, gpus: [withoutReadings] });
    await expect.poll(pool.condition, patiently).toMatchObject({ reason: 'GpuLost' });
  },
);

test('steps that run concurrently in one pod show their GPU utilization only if each step has its own GPU', async () => {
  const state = {
    gpus: [
      { percent: 80, mebibytes: 2_048 },
      { percent: 20, mebibytes: 1_024 },
    ],
  };
  for (const accelerator of [{ count: 2, perTask: 1 }, { count: 1 }]) {
    const pool = await open('prefork', { state, spec: { concurrency: 2, accelerator } });
    await pool.start();
    const group = ['a', 'b'].map((name) => ({ task: 'hold', args: [pool.gate(name)] }));
    await pool.space.create('Workflow', 'both', { defaultQueue: pool.name, group });
    await Promise.all([pool.begun('a'), pool.begun('b')]);
    await expect.poll(pool.use, patiently).toMatchObject({ peakMemoryBytes: 2 * GIB });
    await Promise.all([pool.finish('a'), pool.finish('b')]);
    const percents = (await pool.stepsOf('both')).map(({ gpuUse }) => gpuUse?.meanPercent).toSorted();
    expect(percents).toEqual('perTask' in accelerator ? [20, 80] : [undefined, undefined]);
  }
});
