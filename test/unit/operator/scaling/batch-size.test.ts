import { describe, expect, test } from 'vitest';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { decidePoolSize } from '#core/pools/scaling/decide-pool-size.ts';
import { parseLeases } from '#io/brokers/redis/depths/parse-depths.ts';
import type { PoolObservation } from '#operator/controllers/worker-pool/pool-observation.ts';
import type { PoolReconcileResult } from '#operator/controllers/worker-pool/pool-reconcile-result.ts';
import { PoolSizer, type SizerDeps } from '#operator/controllers/worker-pool/pool-sizer.ts';
import { buildDecisions } from '#operator/controllers/worker-pool/scaling-decision.ts';
import { LiveCapacity, type LiveCapacityOptions } from '#operator/maintenance/depths/live-capacity.ts';

const idle = { slots: 2, busy: 0, ended: 0, workedMs: 0, running: 0 };
const batching = { ...idle, batchSizes: { embed: 50 } };

function poolOf(autoscaling: object, batchSize?: number): WorkerPool {
  const spec = {
    queues: ['q'],
    concurrency: 2,
    autoscaling: { minReplicas: 0, maxReplicas: 500, tasksPerSlot: 1, scaleDownDelay: '0s', ...autoscaling },
  };
  const status = { lastDecision: { replicas: 0, reason: 'Idle', inputs: { batchSize } } };
  return { metadata: { namespace: 'ml', name: 'gpu' }, spec, status } as unknown as WorkerPool;
}

/** Decides for 300 waiting calls. */
function decide(pool: WorkerPool, reports: readonly object[], taskMs?: number) {
  const leases = parseLeases(reports.flatMap((report, at) => [`pod${at}`, JSON.stringify(report)]));
  const demand = { waiting: 300, held: 0, inFlight: 0 };
  const seen = {
    queues: { ok: false },
    pods: [],
    currentReplicas: 0,
    demand,
    leases,
    connection: { state: 'Ready' },
  } as unknown as PoolObservation;
  const sizer = new PoolSizer({
    taskTimes: { meanOf: () => taskMs, totalOf: () => ({ ended: 0, workedMs: 0 }) },
    reflectors: { taskQueues: new Map() },
    deviceClaims: { podsClaimedFrom: () => 0 },
  } as unknown as SizerDeps);
  const facts = sizer.factsOf(pool, seen, { podStart: undefined, nowMs: 0 });
  const { verdict } = decidePoolSize(facts, {});
  const pass = { seen, spec: facts.spec, verdict, replicas: verdict.replicas } as PoolReconcileResult;
  const { replicas, inputs } = buildDecisions(pool.status, pass, 0).lastDecision;
  return [replicas, inputs.batchSize];
}

describe('the pods for 300 single calls, and the batch size that the pool retains,', () => {
  test.each<{ why: string; known?: number; leases: object[]; autoscaling?: object; taskMs?: number; want: unknown[] }>([
    { why: 'follow the size that a worker reports', leases: [batching], want: [3, 50] },
    { why: 'follow the retained size at zero pods', known: 50, leases: [], want: [3, 50] },
    { why: 'ignore a worker that has had no task', known: 50, leases: [idle], want: [3, 50] },
    {
      why: 'are those of plain tasks while calls run alone',
      known: 50,
      leases: [{ ...idle, running: 1 }],
      want: [150, undefined],
    },
    {
      why: 'follow the smallest size of a worker',
      leases: [{ ...idle, batchSizes: { a: 50, b: 10 } }],
      want: [15, 10],
    },
    {
      why: 'ignore sizes that make no sense',
      leases: [{ ...idle, batchSizes: { a: 'x', b: -1 } }],
      want: [150, undefined],
    },
    { why: 'allow `tasksPerSlot` batches', leases: [batching], autoscaling: { tasksPerSlot: 3 }, want: [1, 50] },
    {
      why: 'meet `targetWait`',
      known: 50,
      leases: [],
      autoscaling: { targetWait: '1s' },
      taskMs: 1_000,
      want: [2, 50],
    },
    { why: 'hold for the adaptive policy', known: 50, leases: [], autoscaling: { policy: 'Adaptive' }, want: [3, 50] },
  ])('$why', ({ known, leases, autoscaling = {}, taskMs, want }) => {
    expect(decide(poolOf(autoscaling, known), leases, taskMs)).toEqual(want);
  });
});

test('backpressure lets Workflows send enough calls to fill the batches of a pool', () => {
  const reflectors = {
    workerPools: { group: () => [poolOf({}, 50)] },
    taskQueues: { get: () => ({ metadata: { name: 'q' }, spec: { connection: 'arpeggio' } }) },
    deployments: { get: () => ({ status: { readyReplicas: 3 } }) },
    pods: { group: () => [] },
  } as unknown as LiveCapacityOptions['reflectors'];
  const capacity = new LiveCapacity({ reflectors, readingOf: () => undefined, nowMs: () => 0 });
  expect(capacity.capacityOf({ namespace: 'ml', name: 'arpeggio' }, 'q')).toBe(300);
});
