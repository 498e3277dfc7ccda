import { describe, expect, test } from 'vitest';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { judgeTemplate, verifyTimeoutMs } from '#core/pools/scaling/verify-template.ts';
import { formatWhyOnOneLine } from '#core/reports/why/combine-explanations.ts';
import { findTroubles } from '#core/reports/why/doctor/troubles.ts';
import { whyPool } from '#core/reports/why/pools/why-pool.ts';
import { adviceFor } from '#core/reports/why/runs/attempt-advice.ts';
import { whyWorkflow } from '#core/reports/why/runs/why-workflow.ts';
import { parseLeases } from '#io/brokers/redis/depths/parse-depths.ts';
import { judgePoolReady } from '#operator/conditions/pool-ready.ts';
import { judgeStuck } from '#operator/conditions/pool-stuck.ts';
import { observeStartup } from '#operator/controllers/worker-pool/pool-startup.ts';
import { templateHashOf } from '#operator/observed/releases/release.ts';
import { buildDeployment } from '#operator/desired/deployment.ts';
import type { Pod } from '#operator/observed/observed-objects.ts';

const startedAt = '2026-01-01T00:00:00Z';
const after = (minutes: number) => Date.parse(startedAt) + minutes * 60_000;
const raised = 'the worker_process_init hook load raised OSError';

function poolWith(spec: object = {}, status: object = {}): WorkerPool {
  const celery = { runtime: 'Celery', celery: { app: 'model', pool: 'prefork' } };
  return {
    metadata: { name: 'gpu', namespace: 'ml' },
    spec: { queues: ['gpu'], concurrency: 2, drainTimeout: '1h', ...celery, ...spec },
    status: { conditions: [], replicas: 1, ...status },
  } as unknown as WorkerPool;
}

function observe(
  lease: object | undefined,
  { isReady = false, showResults = true, lastState = {}, pool = poolWith() } = {},
) {
  const pod = {
    metadata: { name: 'gpu-1', uid: 'u', creationTimestamp: startedAt },
    status: {
      conditions: [{ type: 'Ready', status: isReady ? 'True' : 'False' }],
      containerStatuses: [{ name: 'worker', state: { running: { startedAt } }, lastState }],
    },
  } as Pod;
  const leases = parseLeases(lease ? ['u', JSON.stringify({ slots: 1, busy: 0, ...lease })] : []);
  const { pods, startup } = observeStartup(pool, [pod], leases, showResults);
  const readyReplicas = Number(isReady);
  const facts = { namespace: 'ml', image: 'model:1', pods, replicas: 1, readyReplicas, isUpToDate: true };
  return { facts, startup, pool: poolWith({}, { startup, readyReplicas }) };
}

describe('a pod whose worker is still loading, such as a large model,', () => {
  const firstLoad = { isLoading: true, loadingSinceMs: after(1) };

  test.each([
    [firstLoad, false, 'has been loading for 3m; 0 of 1 ready'],
    [{ loadingSinceMs: after(1) }, true, 'has been loading for 2m; 1 of 1 ready'],
    [undefined, false, 'has been loading its code or connecting for 3m'],
    [{}, true, 'is running normally'],
    [{ loadingSinceMs: 1e300, startupError: 7 }, true, 'is running normally'],
  ])('is described by `kubectl arpeggio why` according to what the worker reports: %j', (lease, isReady, sentence) => {
    expect(whyPool(observe(lease, { isReady }).pool, { nowMs: after(3) }).sentence).toContain(sentence);
  });

  test('is never reported as hung, but `kubectl arpeggio doctor` warns after ten minutes', () => {
    const { facts, pool } = observe(firstLoad);
    expect(judgeStuck(facts, after(60)).stuck).toMatchObject({ isStarting: true });
    expect(judgeStuck(observe(undefined).facts, after(60)).stuck).not.toHaveProperty('isStarting');
    const found = [9, 10].map((minutes) => findTroubles({ pools: [pool], nowMs: after(minutes) }));
    expect(found).toMatchObject([[], [{ level: 'Warning' }]]);
  });

  test('gets a longer deadline instead of failing the startup test of a new pod template (`verifyTemplate`)', () => {
    const { spec } = poolWith({ verifyTemplate: true, autoscaling: {} });
    const known = { hash: 'a', state: 'Unverified', verifyUntilMs: 5 } as const;
    const evidence = { hasReadyPod: false, isLoading: true, timeoutFailure: { reason: 'Stuck', message: '' } };
    expect(judgeTemplate(spec, known, evidence, 5)).toEqual({ ...known, verifyUntilMs: 5 + verifyTimeoutMs });
  });
});

describe.each([
  [true, `${raised}: no file: s3://models/a.bin`],
  [false, raised],
])("with `showResults: %s`, an exception in a worker's startup hook", (showResults, shown) => {
  const startupError = `${raised}: no file:\n s3://key:secret@models/a.bin`;

  test('is shown by `kubectl arpeggio why` and `kubectl arpeggio doctor`', () => {
    const { pool } = observe({ startupError }, { isReady: true, showResults });
    const why = { sentence: `in pod gpu-1 of WorkerPool gpu, ${shown}` };
    expect([whyPool(pool), findTroubles({ pools: [pool] })]).toMatchObject([why, [{ why }]]);
  });

  test('makes the pool not Ready with the reason StartupFailed if the worker exited because of it', () => {
    const lastState = { terminated: { exitCode: 78, message: `StartupFailed: ${startupError}` } };
    expect(judgePoolReady(observe(undefined, { showResults, lastState }).facts)).toMatchObject({
      reason: 'StartupFailed',
      message: `${shown}; see kubectl logs -n ml gpu-1 -c worker --previous`,
    });
  });
});

test("a pool's status keeps a worker's startup error after the pod is gone, until the pod template changes or a pod starts cleanly", () => {
  const startup = { error: { pod: 'gpu-0', message: raised } };
  const status = { startup, template: { hash: templateHashOf(poolWith().spec) } };
  expect(observeStartup(poolWith({}, status), [], [], true).startup).toEqual(startup);
  expect(observeStartup(poolWith({ image: 'model:2' }, status), [], [], true).startup).toBeUndefined();
  expect(observe({}, { isReady: true, pool: poolWith({}, status) }).startup).toBeUndefined();
});

test.each([
  ['Cannot re-initialize CUDA in forked subprocess. To use CUDA', /worker_pool_start_method.*keep time limits/],
  ['daemonic processes are not allowed to have children', /celery.allowChildProcesses: true/],
])(
  '`kubectl arpeggio why` suggests a remedy for the error "%s" in a startup hook, a task or a Workflow',
  (error, advice) => {
    const conditions = [{ type: 'Succeeded', status: 'False', reason: 'Failed', message: error }];
    const run = { metadata: { name: 'train', namespace: 'ml' }, spec: {}, status: { conditions } } as Workflow;
    expect(whyPool(observe({ startupError: `${raised}: ${error}` }).pool).sentence).toMatch(advice);
    expect(adviceFor({ task: 'train', error })).toMatch(advice);
    expect(whyWorkflow(run).sentence).toMatch(advice);
  },
);

test.each([
  [{ count: 2 }, true],
  [{ count: 2, perTask: 1 }, false],
  [{ count: 1 }, false],
  [{ count: 2, resource: 'gpu.intel.com/i915' }, false],
])(
  "`kubectl arpeggio why` suggests one GPU per task (`perTask`) only if a pod's processes share several NVIDIA GPUs (accelerator: %j, suggested: %s)",
  (fields, isSuggested) => {
    const why = whyPool(poolWith({ accelerator: { resource: 'nvidia.com/gpu', ...fields } }));
    expect(formatWhyOnOneLine(why).includes('accelerator.perTask')).toBe(isSuggested);
  },
);

test('a pool can give its pods `supplementalGroups` for AMD GPUs, and omit the /dev/shm volume for NVIDIA MPS', () => {
  const inputs = { replicas: 1, queueNames: ['gpu'], connection: 'arpeggio', defaultImage: '' };
  const pool = poolWith({ supplementalGroups: [44, 109], mountSharedMemory: false });
  const { securityContext, volumes = [] } = buildDeployment(pool, inputs).spec.template.spec ?? {};
  expect(securityContext?.supplementalGroups).toEqual([44, 109]);
  expect(volumes.map(({ name }) => name)).toEqual(['tmp', 'connection']);
});

test('a TypeScript pool whose container keeps exiting with code 0 suggests setting `runtime: Celery`', () => {
  const { facts } = observe(undefined, { lastState: { terminated: { exitCode: 0 } } });
  const pods = facts.pods.map((pod) => ({ ...pod, restarts: 3, waitingReason: 'CrashLoopBackOff' }));
  expect(judgePoolReady({ ...facts, pods, runtime: 'TypeScript' }).message).toContain('set spec.runtime: Celery');
});
