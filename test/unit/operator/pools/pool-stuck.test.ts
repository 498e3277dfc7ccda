import { describe, expect, test } from 'vitest';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import type { PodFacts } from '#operator/conditions/pod-facts.ts';
import { judgeStuck, type StuckVerdict } from '#operator/conditions/pool-stuck.ts';
import { podFactsOf } from '#operator/observed/workers/pod-facts.ts';
import { StuckPools } from '#operator/observed/diagnoses/stuck-pools.ts';

const nowMs = 10_000_000;

function aPod(facts: Partial<PodFacts> = {}): PodFacts {
  return { name: 'p', isUnscheduled: false, isReady: true, restarts: 0, createdAtMs: nowMs - 1_000, ...facts };
}
const homeless = { isReady: false, isUnscheduled: true, schedulerMessage: '0/2 nodes are available' };
const fine = { namespace: 'ml', image: 'img', pods: [aPod()], replicas: 1, readyReplicas: 1, isUpToDate: true };

describe('the check for worker pools that cannot run their pods', () => {
  test.each([
    { why: 'whose pods run is not stuck', facts: {}, want: { state: 'Able' } },
    { why: 'without pods is not known to be stuck', facts: { pods: [] }, want: { state: 'Unknown' } },
    {
      why: 'that waits for its connection is not known to be stuck',
      facts: { pods: [], problem: { reason: 'ConnectionNotReady', message: '' } },
      want: { state: 'Unknown' },
    },
    {
      why: 'whose pods are starting may be expected to run',
      facts: { pods: [aPod({ isReady: false })] },
      want: { state: 'Unknown', recheckAtMs: nowMs + 29_000 },
    },
    {
      why: 'is stuck when its image cannot be pulled',
      facts: { pods: [aPod({ isReady: false, waitingReason: 'ImagePullBackOff' })] },
      want: { state: 'Stuck', stuck: { condition: 'Ready', reason: 'ImagePullFailed', running: 0 } },
    },
    {
      why: 'is stuck when a quota refuses one more pod, and counts its running pods',
      facts: { podsRefused: 'exceeded quota', replicas: 2 },
      want: { state: 'Stuck', stuck: { reason: 'PodsRefused', running: 1 } },
    },
    {
      why: 'may get a node within a minute',
      facts: { pods: [aPod({ ...homeless, createdAtMs: nowMs - 59_500, unscheduledSinceMs: nowMs - 59_000 })] },
      want: { state: 'Unknown', recheckAtMs: nowMs + 1_000 },
    },
    {
      why: 'is stuck when no node has taken its pods for a minute',
      facts: { pods: [aPod({ ...homeless, unscheduledSinceMs: nowMs - 60_000 })] },
      want: {
        state: 'Stuck',
        stuck: {
          condition: 'PodsSchedulable',
          reason: 'Unschedulable',
          message: expect.stringContaining('0/2 nodes') as string,
        },
      },
    },
    {
      why: 'is stuck when a pod has not started for half a minute, whatever it waits for',
      facts: { pods: [aPod({ isReady: false, createdAtMs: nowMs - 30_000 })] },
      want: {
        state: 'Stuck',
        stuck: { isStarting: true, message: expect.stringContaining('kubectl describe pod -n ml p') as string },
        recheckAtMs: nowMs + 570_000,
      },
    },
    {
      why: 'is no longer starting when one of its pods has taken ten minutes for it',
      facts: {
        pods: [
          aPod({ isReady: false, createdAtMs: nowMs - 30_000 }),
          aPod({ name: 'hung', isReady: false, createdAtMs: nowMs - 600_000 }),
        ],
      },
      want: {
        state: 'Stuck',
        stuck: {
          condition: 'Ready',
          reason: 'Progressing',
          running: 0,
          message: expect.stringMatching(/^pod hung .* 10m:/) as string,
        },
      },
    },
    {
      why: 'may start its worker again, however old the pod is',
      facts: { pods: [aPod({ isReady: false, restarts: 1, createdAtMs: 0, unreadySinceMs: nowMs - 2_000 })] },
      want: { state: 'Unknown', recheckAtMs: nowMs + 28_000 },
    },
    {
      why: 'is stuck when a restart of its worker takes half a minute',
      facts: { pods: [aPod({ isReady: false, restarts: 1, createdAtMs: 0, unreadySinceMs: nowMs - 30_000 })] },
      want: { state: 'Stuck', stuck: { reason: 'Progressing' } },
    },
    {
      why: 'is not yet trusted while a worker runs that has crashed repeatedly',
      facts: { pods: [aPod({ restarts: 3, readySinceMs: nowMs - 29_000 })] },
      want: { state: 'Stuck', stuck: { reason: 'ContainerCrashing', running: 0 }, recheckAtMs: nowMs + 1_000 },
    },
    {
      why: 'is trusted once a crashing worker has run for half a minute',
      facts: { pods: [aPod({ restarts: 3, readySinceMs: nowMs - 30_000 })] },
      want: { state: 'Able' },
    },
  ] as const)('tells a stuck pool from one that works or is starting: a pool $why', ({ facts, want }) => {
    expect(judgeStuck({ ...fine, ...facts }, nowMs)).toMatchObject(want);
  });
});

test.each([
  { status: 'True', since: 'readySinceMs' },
  { status: 'False', since: 'unreadySinceMs' },
])(
  'the operator reads when a pod became ready or unready from its Ready condition: the status $status sets the field $since',
  ({ status, since }) => {
    const conditions = [{ type: 'Ready', status, lastTransitionTime: '1970-01-01T00:00:07Z' }];
    const facts = podFactsOf({ metadata: { name: 'p' }, status: { conditions } });
    expect(facts).toMatchObject({ isReady: status === 'True', [since]: 7_000 });
  },
);

test("a pod's waiting reason is that of its worker container, whatever containers were injected", () => {
  const containerStatuses = [
    { name: 'istio-proxy', restartCount: 0, state: { running: {} } },
    { name: 'worker', restartCount: 4, state: { waiting: { reason: 'CrashLoopBackOff' } } },
  ];
  const facts = podFactsOf({ metadata: { name: 'p' }, status: { containerStatuses } });
  expect(facts).toMatchObject({ restarts: 4, waitingReason: 'CrashLoopBackOff' });
});

describe('a worker pool that could not run its pods', () => {
  const aPool = (generation: number): WorkerPool =>
    ({ metadata: { namespace: 'ml', name: 'gpu', generation } }) as unknown as WorkerPool;
  const stuck: StuckVerdict = {
    state: 'Stuck',
    stuck: { condition: 'Ready', reason: 'ImagePullFailed', message: 'm', running: 0 },
  };

  test.each([
    { why: 'stays stuck while it has no pods', then: { state: 'Unknown' }, generation: 1, isStuck: true, told: 1 },
    { why: 'is no longer stuck when a pod runs', then: { state: 'Able' }, generation: 1, isStuck: false, told: 2 },
    {
      why: 'is no longer stuck when its spec changes',
      then: { state: 'Unknown' },
      generation: 2,
      isStuck: false,
      told: 2,
    },
  ] as const)(
    'stays recorded as stuck until one of its pods runs or its spec changes: it $why',
    ({ then, generation, isStuck, told }) => {
      const pools = new StuckPools();
      const heard: string[] = [];
      pools.subscribe((namespace) => heard.push(namespace));
      pools.record(aPool(1), stuck);
      pools.record(aPool(1), stuck);
      pools.record(aPool(generation), then);
      expect(pools.get('ml/gpu') !== undefined).toBe(isStuck);
      expect(heard).toEqual(Array.from({ length: told }, () => 'ml'));
    },
  );
});
