import { expect, test } from 'vitest';
import type { ScalingSpec } from '#core/scaling/decide-replicas.ts';
import { PoolAutoscaler } from '#operator/controllers/worker-pool/pool-autoscaler.ts';

const spec: ScalingSpec = {
  kind: 'Auto',
  minReplicas: 0,
  maxReplicas: 9,
  slotsPerReplica: 1,
  tasksPerSlot: 1,
  scaleDownDelayMs: 10_000,
};

const seen = (currentReplicas: number, inFlight: number) => ({
  currentReplicas,
  demand: { waiting: 0, held: 0, inFlight },
});

/** A pool that has had one pod and no work since the time 0. */
function idlePool(): PoolAutoscaler {
  const memory = new PoolAutoscaler();
  memory.recordApplied(memory.decide(spec, seen(1, 0), 0), 1);
  return memory;
}

test('the delay runs from work that was seen in a pass whose write failed', () => {
  const memory = idlePool();
  memory.decide(spec, seen(1, 1), 5_000);
  memory.recordApplied(memory.decide(spec, seen(1, 0), 6_000), 1);
  expect(memory.decide(spec, seen(1, 0), 15_999).replicas).toBe(1);
  expect(memory.decide(spec, seen(1, 0), 16_000).replicas).toBe(0);
});

test('a first pass that failed is forgotten, for it may have seen too few pods', () => {
  const memory = new PoolAutoscaler();
  memory.decide(spec, seen(0, 0), 0);
  expect(memory.decide(spec, seen(5, 0), 100).replicas).toBe(5);
});

test('a pause that was never applied does not end the delay', () => {
  const memory = idlePool();
  memory.decide('Paused', seen(1, 0), 1_000);
  expect(memory.decide(spec, seen(1, 0), 2_000).replicas).toBe(1);
});

test.for([
  [{}, 15_000],
  [{ idleTimeoutMs: 60_000 }, 65_000],
] as const)('with %o the last pod stays after a task that came and went between two passes', ([more, untilMs]) => {
  const [memory, after] = [idlePool(), { ...seen(1, 0), lastTaskAtMs: 5_000 }];
  expect(memory.decide({ ...spec, ...more }, after, 10_000)).toMatchObject({ replicas: 1, recheckAtMs: 15_000 });
  expect(memory.decide({ ...spec, ...more }, after, untilMs - 1).replicas).toBe(1);
  expect(memory.decide({ ...spec, ...more }, after, untilMs).replicas).toBe(0);
});
