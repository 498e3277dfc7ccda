import { expect, test } from 'vitest';
import { adaptiveFactsOf } from '#operator/controllers/worker-pool/adaptive-observation.ts';
import type { PoolObservation } from '#operator/controllers/worker-pool/pool-observation.ts';
import { podFactsOf } from '#operator/observed/workers/pod-facts.ts';

const nowMs = 1_000_000;
const podStart = { usual: '120s', latest: ['120s'] };
const pod = (seconds: number, more = {}) => ({
  name: 'new',
  restarts: 0,
  createdAtMs: nowMs - seconds * 1_000,
  ...more,
});
const unscheduled = { isUnscheduled: true };

test.each([
  ['a node is added within the usual start', [pod(80, unscheduled)], undefined, 2, undefined],
  ['a pod has no node after the usual start', [pod(121, unscheduled)], undefined, 2, 'Unschedulable'],
  ['a pod is a little late', [pod(200)], undefined, 2, undefined],
  ['a pod is not ready after two starts', [pod(241)], undefined, 2, 'NotStarting'],
  ['an old pod has just restarted', [pod(900, { unreadySinceMs: nowMs - 5_000 })], undefined, 2, undefined],
  ['a quota refuses a pod', [], 'pods "a" is forbidden: exceeded quota: team', 2, 'Quota'],
  ['a webhook refuses a pod', [], 'admission webhook denied the request', 2, 'Refused'],
  ['a quota refuses only the extra pod of a rollout', [], 'exceeded quota: team', 1, undefined],
])(
  'the adaptive autoscaler tells a pool that cannot get more pods from one whose pods are still starting, when %s',
  (...[, starting, message, currentReplicas, blocker]) => {
    const conditions = message === undefined ? [] : [{ type: 'ReplicaFailure', status: 'True', message }];
    const seen = {
      queues: { ok: true },
      currentReplicas,
      deployment: { status: { conditions } },
      pods: [pod(900, { name: 'old', isReady: true }), ...starting],
      reporting: new Set(['old']),
    } as unknown as PoolObservation;
    expect(adaptiveFactsOf(seen, { podStart, done: { ended: 0, workedMs: 0 } }, nowMs).blockedBy).toBe(blocker);
  },
);

/** The facts of a pool whose only pod was created at `nowMs`, a second after `Ready` changed. */
function factsAfter(status: string, changedAfterMs: number, measured?: typeof podStart) {
  const conditions = [{ type: 'Ready', status, lastTransitionTime: new Date(nowMs + changedAfterMs).toISOString() }];
  const pods = [
    podFactsOf({ metadata: { name: 'a', creationTimestamp: new Date(nowMs).toISOString() }, status: { conditions } }),
  ];
  const seen = {
    queues: { ok: true },
    currentReplicas: 1,
    pods,
    reporting: new Set(['a']),
  } as unknown as PoolObservation;
  return adaptiveFactsOf(
    seen,
    { podStart: measured, done: { ended: 0, workedMs: 0 } },
    nowMs + Math.max(0, changedAfterMs) + 1_000,
  );
}

test("the autoscaler does not measure a pod's startup time from a pod that became ready again after two days", () => {
  expect([20_000, 172_800_000].map((ms) => factsAfter('True', ms).startMs)).toEqual([20_000, undefined]);
});

test("the autoscaler does not consider a new pod late because its node's clock is 90 s behind", () => {
  expect(factsAfter('False', -90_000, { usual: '20s', latest: [] }).blockedBy).toBeUndefined();
});
