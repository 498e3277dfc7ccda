import { expect, test } from 'vitest';
import { describeResizes } from '#core/reports/why/pools/scaling-decision-text.ts';
import type { PoolReconcileResult } from '#operator/controllers/worker-pool/pool-reconcile-result.ts';
import { buildDecisions, type Decisions } from '#operator/controllers/worker-pool/scaling-decision.ts';

function passOf(replicas: number, reason = 'Demand'): PoolReconcileResult {
  const seen = { demand: { waiting: replicas }, currentReplicas: 0 };
  return {
    replicas,
    verdict: { replicas, reason },
    spec: { kind: 'Fixed', replicas },
    seen,
  } as unknown as PoolReconcileResult;
}

function after(sizes: readonly number[]): Decisions | undefined {
  return sizes.reduce<Decisions | undefined>(
    (known, replicas, at) => buildDecisions(known, passOf(replicas), at * 1_000),
    undefined,
  );
}

test('the status of a pool that never changed its size lists no earlier scaling decisions', () => {
  expect(after([2, 2, 2])).not.toHaveProperty('earlierDecisions');
});

test('a pool keeps its earlier scaling decisions, the newest first', () => {
  expect(after([0, 2, 2, 5])).toMatchObject({
    lastDecision: { replicas: 5, at: '1970-01-01T00:00:03Z' },
    earlierDecisions: [
      { replicas: 2, reason: 'Demand', at: '1970-01-01T00:00:01Z' },
      { replicas: 0, reason: 'Demand', at: '1970-01-01T00:00:00Z' },
    ],
  });
});

test('a pool keeps only its ten newest scaling decisions', () => {
  const sizes = Array.from({ length: 15 }, (_, at) => at);
  expect(after(sizes)?.earlierDecisions?.map(({ replicas }) => replicas)).toEqual([13, 12, 11, 10, 9, 8, 7, 6, 5, 4]);
});

test('a new reason for the same number of pods is not a new scaling decision', () => {
  const first = buildDecisions(undefined, passOf(2), 0);
  const second = buildDecisions(first, passOf(2, 'MinReplicas'), 1_000);
  expect(second).toMatchObject({ lastDecision: { reason: 'MinReplicas' } });
  expect(second).not.toHaveProperty('earlierDecisions');
});

test("a pool's scaling history shows each size with the time and the reason of the change", () => {
  const passes = [
    passOf(0, 'NoDemand'),
    passOf(3),
    passOf(3, 'ScaleDownDelay'),
    passOf(3, 'BusyPods'),
    passOf(2, 'ScaleDownDelay'),
    passOf(2),
  ];
  const status = passes.reduce<Partial<Decisions>>((known, pass, at) => buildDecisions(known, pass, at * 1_000), {});
  expect(describeResizes(status)).toEqual([
    { at: '1970-01-01T00:00:04Z', text: '2 pods: the removed pods were not needed during scaleDownDelay.' },
    { at: '1970-01-01T00:00:01Z', text: '3 pods: The number of pods matches the waiting and running tasks.' },
    { at: '1970-01-01T00:00:00Z', text: '0 pods: No tasks are waiting or running.' },
  ]);
});

test("a pool's scaling history never gives the scale-down delay as the reason for a scale-up", () => {
  const status = buildDecisions(after([0]), passOf(3, 'ScaleDownDelay'), 1_000);
  expect(describeResizes(status)[0]?.text).toBe('3 pods: the reason for this change is not known.');
});
