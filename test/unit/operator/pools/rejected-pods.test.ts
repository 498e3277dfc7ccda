import { describe, expect, test } from 'vitest';
import { defined } from '#core/base/defined.ts';
import { faultCause } from '#core/reports/why/pools/pool-blockers.ts';
import { buildConditions } from '#operator/conditions/condition-list.ts';
import { judgePoolReady } from '#operator/conditions/pool-ready.ts';
import { judgeStuck, withStuck } from '#operator/conditions/pool-stuck.ts';
import { findPodRejection } from '#operator/observed/diagnoses/rejected-pods.ts';
import type { Pod } from '#operator/observed/observed-objects.ts';
import { trimPod } from '#operator/observed/trim-pod.ts';
import { pool } from '../../../support/fixtures/why-objects.ts';

const nowMs = 10_000_000;
const error = 'Allocate failed due to device plugin GetPreferredAllocation rpc failed: GPU is lost';
const message = `node gpu rejects the pool's pods: ${error}. Run kubectl cordon gpu, and repair the node`;

function aPod(status: NonNullable<Pod['status']>, ageMs = 0, nodeName = 'gpu'): Pod {
  const metadata = { name: `p-${ageMs}`, creationTimestamp: new Date(nowMs - ageMs).toISOString() };
  return trimPod({ metadata, spec: { nodeName }, status });
}
const rejected = (ageMs: number, reason = 'UnexpectedAdmissionError', node = 'gpu') =>
  aPod({ phase: 'Failed', reason, message: `Pod was rejected: ${error}` }, ageMs, node);
const twice = [rejected(1_000), rejected(2_000)];
const starting = aPod({ phase: 'Pending', containerStatuses: [{ name: 'worker' }] });
const unschedulable = aPod({ conditions: [{ type: 'PodScheduled', status: 'False', reason: 'Unschedulable' }] });

function judge(pods: readonly Pod[], replicas = 1, readyReplicas = 0) {
  const rejection = findPodRejection(pods, replicas, nowMs);
  const counts = { replicas, readyReplicas, isUpToDate: true };
  const facts = { namespace: 'ml', image: 'img', pods: [], ...counts, ...defined({ rejection }) };
  const verdict = judgeStuck(facts, nowMs);
  return { verdict, ready: withStuck(judgePoolReady(facts), verdict) };
}

describe("a worker pool whose pods a node's kubelet keeps rejecting", () => {
  test('is reported as Stuck, and a recheck is scheduled for the time when those rejections expire', () => {
    expect(judge(twice)).toMatchObject({
      verdict: { state: 'Stuck', stuck: { message, running: 0 }, recheckAtMs: nowMs + 58_000 },
      ready: { status: 'False', reason: 'Stuck', message },
    });
  });

  test('stays ready while a pod works on another node', () => {
    expect(judge([...twice, starting], 2, 1).ready).toMatchObject({ status: 'True', reason: 'PartlyStuck', message });
  });

  test('keeps the same status message while more pods are created and rejected, even by a second node', () => {
    const elsewhere = [0, 500].map((ageMs) => rejected(ageMs, undefined, 'other'));
    expect(judge([...elsewhere, aPod({ phase: 'Pending' }), rejected(0), ...twice]).ready.message).toBe(message);
  });

  test('is reported as Stuck even if its pods wait for minutes before the node rejects them', () => {
    const status = { ...rejected(0).status, startTime: new Date(nowMs).toISOString() };
    expect(judge([aPod(status, 300_000), aPod(status, 301_000), unschedulable]).ready.message).toBe(message);
  });

  test('gets `kubectl cordon` for that node as advice from `kubectl arpeggio why`, even while other pods are unschedulable', () => {
    const noNode = { type: 'PodsSchedulable', status: 'False', reason: 'Unschedulable', message: 'no node' } as const;
    const conditions = [...buildConditions([], [judge(twice).ready, noNode], { generation: 1, now: '' })];
    expect(faultCause(pool('gpu', { conditions }), {})).toMatchObject({ command: 'kubectl cordon gpu' });
  });
});

test.each([
  { why: 'they are old', pods: [rejected(60_000), rejected(61_000)] },
  { why: 'there is only one', pods: [rejected(0)] },
  { why: 'they lost a race for resources', pods: [rejected(0, 'OutOfcpu'), rejected(1_000, 'OutOfcpu')] },
  { why: 'their replacement is starting', pods: [...twice, starting] },
  { why: 'the pool wants no pod', pods: twice, replicas: 0 },
])('pods that a kubelet rejected do not mark their pool as Stuck if $why', ({ pods, replicas }) => {
  expect(judge(pods, replicas).verdict.stuck).toBeUndefined();
});
