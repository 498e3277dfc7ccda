import { expect, test } from 'vitest';
import { decidePoolSize } from '#core/pools/scaling/decide-pool-size.ts';
import { whyPool } from '#core/reports/why/pools/why-pool.ts';
import { judgePoolReady } from '#operator/conditions/pool-ready.ts';
import type { PoolObservation } from '#operator/controllers/worker-pool/pool-observation.ts';
import { withDownSidecar, withServerStates } from '#operator/controllers/worker-pool/pool-servers.ts';
import { PoolSizer, type SizerDeps } from '#operator/controllers/worker-pool/pool-sizer.ts';
import type { Pod } from '#operator/observed/observed-objects.ts';
import { podFactsOf } from '#operator/observed/workers/pod-facts.ts';
import { at, pool as poolWith } from '../../../support/fixtures/why-objects.ts';

const autoscaling = { minReplicas: 0, maxReplicas: 9, tasksPerSlot: 1, scaleDownDelay: '1m' };
const pool = poolWith('gpu', {}, { neededSidecars: ['model'], concurrency: 1, autoscaling });
const running = { running: { startedAt: at } };
const lastState = { terminated: { exitCode: 1, message: 'loading\nCUDA out of memory\n', finishedAt: at } };
const crashed = { restartCount: 2, state: { waiting: { reason: 'CrashLoopBackOff' } }, lastState, ready: false };
const down = { name: 'model', port: 8000, refuses: true, isStarting: false };

interface Given {
  readonly sidecar?: object;
  readonly report?: object;
}

function podOf({ sidecar }: Given, index = 0): Pod {
  const status = {
    conditions: [{ type: 'Ready', status: sidecar ? 'False' : 'True', lastTransitionTime: at }],
    initContainerStatuses: [{ name: 'model', state: running, ready: true, ...sidecar }],
    containerStatuses: [{ name: 'worker', state: running }],
  };
  return { metadata: { name: `pod-${index}`, uid: String(index) }, status };
}

function observe(given: readonly Given[], showResults = true): PoolObservation {
  const pods = given.map(podOf);
  const seen = {
    queues: { ok: false },
    connection: { state: 'Ready' },
    currentReplicas: pods.length,
    demand: { waiting: 100, held: 0, inFlight: 0 },
    pods: pods.map(podFactsOf),
    leases: given.map(({ report }, index) => ({ podUid: String(index), downServer: report })),
  };
  return withServerStates(seen as unknown as PoolObservation, pool, pods, showResults);
}

function readyOf({ pods }: PoolObservation) {
  const counts = { replicas: pods.length, readyReplicas: pods.filter(({ isReady }) => isReady).length };
  return judgePoolReady({ namespace: 'ml', image: 'shop:1', isUpToDate: true, pods, ...counts });
}

const starting = { ...down, isStarting: true };
const output = 'it exited with code 1 (2 restarts); its last output was: CUDA out of memory';

test.each<[string, Given[], string, string]>([
  ['is still loading', [{ report: starting }], 'False Progressing', '0 of 1'],
  ['is down before the kubelet knows', [{ report: down }], 'False ServerDown', 'refuses connections at 127.0.0.1:8000'],
  [
    'fails its probe',
    [{ report: { ...down, refuses: false } }],
    'False ServerDown',
    'server model is ready: it fails its probe',
  ],
  ['has crashed beside a pod that works', [{ report: down, sidecar: crashed }, {}], 'True ServerDown', output],
  ['has never started', [{ report: starting, sidecar: crashed }], 'False SideContainerFailing', output],
  ['has never started, and holds up the worker', [{ sidecar: crashed }], 'False SideContainerFailing', output],
  ['is ready again', [{}], 'True Ready', '1 pod is ready'],
])('the condition Ready describes a server that %s', (_, pods, verdict, message) => {
  const [status, reason] = verdict.split(' ');
  expect(readyOf(observe(pods))).toMatchObject({ status, reason, message: expect.stringContaining(message) as string });
});

test("a pool's status has no output of its server with `showResults: false`", () => {
  expect(readyOf(observe([{ report: down, sidecar: crashed }], false)).message).toMatch(/code 1 \(2 restarts\)$/);
});

test.each<[string, Given[], number]>([
  ['its only server cannot start', [{ sidecar: crashed }], 2],
  ['three servers cannot start', [{ sidecar: crashed }, { sidecar: crashed }, { sidecar: crashed }], 3],
  ['another server works', [{ sidecar: crashed }, {}], 9],
  ['its server is loading', [{ report: starting }], 9],
])('a pool with a long queue gets this many pods while %s', (_, pods, replicas) => {
  const sizer = new PoolSizer({
    taskTimes: { meanOf: () => undefined, totalOf: () => ({ ended: 0, workedMs: 0 }) },
    reflectors: { taskQueues: new Map() },
    deviceClaims: { podsClaimedFrom: () => 0 },
  } as unknown as SizerDeps);
  const facts = sizer.factsOf(pool, observe(pods), { podStart: undefined, nowMs: 0 });
  expect(decidePoolSize(facts, {}).replicas).toBe(replicas);
});

const later = new Date(Date.parse(at) + 600_000).toISOString();
const completed = { ready: true, state: { terminated: { exitCode: 0, finishedAt: at } } };

test.each([
  ['is in a crash loop', crashed, later, true],
  ['had just restarted', { lastState }, at, true],
  ['had restarted long before', { lastState }, later, false],
  ['has never been down', {}, at, false],
  ['is an init container that has completed', completed, at, false],
])(
  '`why` suggests `neededSidecars` only for failures while a sidecar is down: it %s',
  (_, sidecar, lastFailedAt, isSuggested) => {
    const recentFailures = { failed: 10, total: 10, task: 'ask', errorType: 'URLError', lastFailedAt };
    const status = withDownSidecar({ recentFailures }, poolWith('gpu', {}), [podOf({ sidecar })]);
    const said = JSON.stringify(whyPool(poolWith('gpu', { replicas: 1, readyReplicas: 1, ...status })));
    expect(said.includes('while its sidecar model was down')).toBe(isSuggested);
  },
);
