import { expect, test } from 'vitest';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { rolloutFactsOf } from '#operator/controllers/worker-pool/rollout-facts.ts';
import type { DesiredDeployment } from '#operator/desired/deployment.ts';
import {
  advanceRollout,
  forNextRelease,
  withQuotaRollout,
  type QuotaRollout,
  type RolloutFacts,
} from '#operator/desired/quota-rollout.ts';
import { adviceForMissingResources } from '#operator/observed/diagnoses/quota-refusal.ts';

const refusalOf = (requested: string, limited: string): string =>
  `exceeded quota: team, requested: ${requested}, used: ${limited}, limited: ${limited}`;
const failure = { reason: 'ContainerCrashing', message: 'it exited' };
/** Three old pods fill the quota. */
const full: RolloutFacts = {
  replicas: 3,
  current: { live: 0, available: 0 },
  other: { live: 3, available: 3, terminating: 0 },
  isDraining: false,
  isOtherRefused: false,
  refusal: refusalOf('cpu=500m,memory=512Mi', 'cpu=2,memory=2Gi'),
};
const oneGone = { other: { live: 2, available: 2, terminating: 0 } };
const failing = { ...oneGone, current: { live: 1, available: 0 }, failure };

test.each<[string, QuotaRollout['step'], Partial<RolloutFacts>, number, QuotaRollout['step']]>([
  ['removes a pod when the refusal lasts', 'Refused', {}, 5, 'Replacing'],
  ['removes none for a brief refusal', 'Refused', {}, 1, 'Refused'],
  ['removes none while a terminating pod is about to make room', 'Refused', { isDraining: true }, 99, 'Refused'],
  [
    'removes none for a pod above the whole quota',
    'Refused',
    { refusal: refusalOf('memory=2Gi', 'memory=2G') },
    99,
    'Refused',
  ],
  ['restores nothing if no pod was removed', 'Refused', { ...failing, other: full.other }, 99, 'Refused'],
  ['restores a pod that the usual strategy removed', 'Refused', failing, 10, 'Restoring'],
  ['waits for a long task of the old pod', 'Replacing', { ...oneGone, isDraining: true }, 999, 'Replacing'],
  ['waits for a slow start', 'Replacing', { ...oneGone, current: failing.current }, 999, 'Replacing'],
  ['tolerates a brief failure', 'Replacing', failing, 2, 'Replacing'],
  [
    'is kept once one of its pods works',
    'Replacing',
    { ...failing, current: { live: 2, available: 1 } },
    99,
    'Replacing',
  ],
  ['is not retried automatically', 'Restored', {}, 999, 'Restored'],
  [
    'gives way if it took the quota of an evicted pod',
    'Restored',
    { ...failing, isOtherRefused: true },
    10,
    'Restoring',
  ],
  ['continues once a pod works', 'Restored', { current: { live: 1, available: 1 } }, 0, 'Refused'],
])(
  "a pool's rollout that a full ResourceQuota blocks makes room by removing an old pod only when needed: it %s",
  (_case, ...[step, facts, seconds, next]) => {
    const rollout = { release: 'r', step, previous: 'cpu-1' };
    expect(advanceRollout(rollout, { ...full, ...facts }, seconds * 1_000)?.step).toBe(next);
  },
);

test('after an old pod has freed its quota, the operator prompts the blocked ReplicaSet a few times to retry creating its pod', () => {
  const rollout = { release: 'r', step: 'Replacing' } as const;
  const retries = [0, 1, 2, 3, 30, 99].map((s) => advanceRollout(rollout, { ...full, ...oneGone }, s * 1_000)?.retry);
  expect(retries).toEqual([0, 1, 1, 2, 4, undefined]);
});

test.each([
  ['worker', 'in spec.resources'],
  ['migrate', 'in the resources of migrate in spec.initContainers or spec.sidecars'],
  ['proxy,worker', 'in spec.resources, and in the resources of proxy in'],
])(
  "when a ResourceQuota requires resource requests for the container %s, the advice names the pool's field to set",
  (names, advice) => {
    const refusal = `failed quota: q: must specify limits.cpu for: ${names}; requests.cpu for: ${names}`;
    expect(adviceForMissingResources(refusal)).toContain(`requires ${advice}`);
  },
);

const hourMs = 3_600_000;

/** The facts about a pool with devices whose only pod was created at the time 0. */
function factsAfter(nowMs: number, { metadata = {}, pod = {}, isConnectionOpen = true }): RolloutFacts {
  const pool = { metadata: { namespace: 'ml' }, spec: { runtime: 'TypeScript' } } as WorkerPool;
  const owner = { kind: 'ReplicaSet', name: 'gpu-2', uid: '2' };
  const seen = {
    sets: { current: { metadata: owner }, earlier: [] },
    pods: [{ metadata: { name: 'new', ownerReferences: [owner], ...metadata } }],
    podFacts: [{ name: 'new', isReady: false, isUnscheduled: false, restarts: 0, createdAtMs: 0, ...pod }],
  };
  return rolloutFactsOf(
    pool,
    { ...seen, replicas: 1, image: 'model:2', removesFirst: true, lastWorking: undefined, isConnectionOpen },
    nowMs,
  );
}

test.each([
  ['waits for a node has not failed', { pod: { isUnscheduled: true, unscheduledSinceMs: 0 } }, undefined],
  ['pulls its image has not failed', { pod: { waitingReason: 'ContainerCreating' } }, undefined],
  ['loads its model before it connects has not failed', { pod: { silentForMs: hourMs } }, undefined],
  ['crashes while Redis is down has not failed', { pod: { restarts: 2 }, isConnectionOpen: false }, undefined],
  ['crashes has failed', { pod: { restarts: 2 } }, 'ContainerCrashing'],
])(
  'a new GPU pod that is not ready after an hour fails the rollout only if it crashes while Redis is up: a pod that %s',
  (_case, seen, reason) => {
    expect(factsAfter(hourMs, seen).failure?.reason).toBe(reason);
  },
);

test('after a failed rollout was rolled back, the next rollout again replaces GPU pods one at a time', () => {
  const restored = { release: 'r', step: 'Restoring', previous: 'gpu-1', minAvailable: 0 } as const;
  const next = forNextRelease(restored, 's', { ...full, removesFirst: true });
  expect(next).toEqual({ release: 's', step: 'Refused', previous: 'gpu-1' });
});

test('the operator assumes that a terminating pod on a lost node frees its ResourceQuota share a few minutes after a second grace period', () => {
  const metadata = { deletionTimestamp: new Date(0).toISOString(), deletionGracePeriodSeconds: 3_600 };
  const draining = [1, 64, 66].map((minutes) => factsAfter(minutes * 60_000, { metadata }).isDraining);
  expect(draining).toEqual([true, true, false]);
});

test('after a GPU pool was rolled back and has scaled up, `kubectl rollout restart` takes down only one pod at a time', () => {
  const restoring = { release: 'r', step: 'Restoring', previous: 'gpu-1', minAvailable: 0 } as const;
  const desired = { metadata: {}, spec: { replicas: 8 } } as DesiredDeployment;
  const strategies = [3, 0].map((failedPods) => {
    const other = { live: failedPods, available: 0, terminating: 0 };
    const rollout = advanceRollout(restoring, { ...full, other, removesFirst: true }, 0);
    return withQuotaRollout(desired, rollout, undefined).spec.strategy?.rollingUpdate;
  });
  expect(strategies).toMatchObject([{ maxUnavailable: 8 }, { maxUnavailable: 1 }]);
});

test('if a ReplicaSet that a quota had blocked does not yet count its ready pod as available, the operator triggers a resync instead of a rollback', () => {
  const rollout = { release: 'r', step: 'Replacing', previous: 'cpu-1' } as const;
  const facts = { ...full, ...oneGone, current: { live: 1, ready: 1, available: 0 } };
  const later = [10, 15, 99].map((seconds) => advanceRollout(rollout, facts, seconds * 1_000));
  expect(later).toEqual([{ ...rollout, retry: 3 }, { ...rollout, retry: 4 }, rollout]);
});

test("a failed rollout is not rolled back to a ReplicaSet that the operator's policy no longer allows, such as one that runs as root", () => {
  const pool = { metadata: { namespace: 'ml' }, spec: { runtime: 'Celery' } } as WorkerPool;
  const sets = { current: { metadata: { name: 'gpu-2' } }, earlier: [{ metadata: { name: 'gpu-1' } }] };
  const seen = { sets, pods: [], podFacts: [], replicas: 1, image: 'model:2', removesFirst: true };
  const previousIf = (isAllowed: boolean) =>
    rolloutFactsOf(pool, { ...seen, lastWorking: 'gpu-1', isConnectionOpen: true, isAllowed: () => isAllowed }, 0)
      .previous;
  expect([true, false].map(previousIf)).toEqual(['gpu-1', undefined]);
});
