import { expect, test } from 'vitest';
import type { ScalingSpec } from '#core/pools/scaling/decide-replicas.ts';
import { decidePoolSize, memoryAfterApply, type SizeMemory } from '#core/pools/scaling/decide-pool-size.ts';
import type { SizeFacts } from '#core/pools/scaling/size-facts.ts';

const spec: ScalingSpec = {
  kind: 'Auto',
  minReplicas: 0,
  maxReplicas: 9,
  slotsPerReplica: 1,
  tasksPerSlot: 1,
  scaleDownDelayMs: 10_000,
};

function decide(
  memory: SizeMemory,
  [replicas, inFlight]: [number, number],
  nowMs: number,
  more: Partial<SizeFacts> = {},
) {
  const seen = { replicas, demand: { waiting: 0, held: 0, inFlight }, ...more.seen };
  return decidePoolSize({ nowMs, spec, workers: [], ...more, seen }, memory);
}

/** A pool that has had one pod and no work since the time 0. */
const idle = memoryAfterApply(decide({}, [1, 0], 0), 1);

test("a pool's scale-down delay counts from the last reconcile that saw tasks, even if that reconcile failed to update the Deployment", () => {
  const memory = memoryAfterApply(decide(decide(idle, [1, 1], 5_000).memory, [1, 0], 6_000), 1);
  expect(decide(memory, [1, 0], 15_999).replicas).toBe(1);
  expect(decide(memory, [1, 0], 16_000).replicas).toBe(0);
});

test('a failed first reconcile that saw no pods does not make the autoscaler scale a pool down without the scale-down delay', () => {
  expect(decide(decide({}, [0, 0], 0).memory, [5, 0], 100).replicas).toBe(5);
});

test('a pool that is paused and resumed before the operator applies the pause still keeps its pod for the scale-down delay', () => {
  expect(decide(decide(idle, [1, 0], 1_000, { isPaused: true }).memory, [1, 0], 2_000).replicas).toBe(1);
});

test.for([
  [{}, 15_000],
  [{ idleTimeoutMs: 60_000 }, 65_000],
] as const)(
  'a pool with the settings %o keeps its last pod after a task that started and ended between two reconciles',
  ([more, untilMs]) => {
    const after = { spec: { ...spec, ...more }, seen: { replicas: 1, lastTaskAtMs: 5_000 } };
    const decision = decide(idle, [1, 0], 10_000, after);
    expect(decision).toMatchObject({ replicas: 1, recheckAtMs: 15_000 });
    expect(decide(decision.memory, [1, 0], untilMs - 1, after).replicas).toBe(1);
    expect(decide(decision.memory, [1, 0], untilMs, after).replicas).toBe(0);
  },
);

const pod = { uid: 'a', template: 't', isReady: true, held: 0, cost: 0 };
const cordoned = { ...pod, isCordoned: true, cordonMs: 25_000 };

test.for<[string, number, Partial<SizeFacts>, object]>([
  [
    'a new template keeps one pod',
    0,
    { needsVerifyingPod: true },
    { verdict: { reason: 'VerifyTemplate' }, replicas: 1 },
  ],
  [
    'a queue without its bindings keeps one pod',
    0,
    { lacksBindings: true },
    { verdict: { reason: 'DeclareBindings' }, replicas: 1 },
  ],
  [
    'held countdowns keep the last pod',
    0,
    { hasHeldEtas: true },
    { verdict: { reason: 'HoldsCountdowns' }, replicas: 1 },
  ],
  [
    'held countdowns keep no pod of a paused pool',
    0,
    { hasHeldEtas: true, isPaused: true },
    { verdict: { replicas: 0 } },
  ],
  ['a closed connection adds no pod', 5, { isConnectionClosed: true }, { replicas: 1 }],
  ['a runtime conflict leaves no pod', 5, { hasRuntimeConflict: true }, { replicas: 0 }],
  ['a pod stays while its tasks are unknown', 0, { workers: undefined }, { replicas: 1 }],
  [
    'a paused pool waits for its busy pod',
    1,
    { isPaused: true, workers: [{ ...cordoned, held: 1 }] },
    { replicas: 1, waitsFor: 'BusyPods', recheckAtMs: 65_000 },
  ],
])(
  "in special situations, a pool's replica count does not follow its number of tasks: %s",
  ([, tasks, facts, expected]) => {
    expect(decide(idle, [1, tasks], 60_000, facts)).toMatchObject(expected);
  },
);

test('a pod that was just uncordoned (told to take tasks again) is not removed on the basis of stale data that shows it as cordoned', () => {
  const { memory, toUncordon } = decide(idle, [1, 1], 1_000, { workers: [cordoned] });
  const paused = { isPaused: true, workers: [cordoned] };
  expect(toUncordon).toEqual(['a']);
  expect([memory, idle].map((each) => decide(each, [1, 0], 1_100, paused).replicas)).toEqual([1, 0]);
});
