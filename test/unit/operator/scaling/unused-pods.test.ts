import { expect, test } from 'vitest';
import type { UnusedPods } from '#core/resources/worker-pool/adaptive.ts';
import { findTroubles } from '#core/reports/why/doctor/troubles.ts';
import { flattenWhy } from '#core/reports/why/combine-explanations.ts';
import { whyPool } from '#core/reports/why/pools/why-pool.ts';
import type { ObservedPool } from '#core/reports/why/why.ts';
import type { PoolObservation } from '#operator/controllers/worker-pool/pool-observation.ts';
import { UnusedPodCounter } from '#operator/controllers/worker-pool/unused-pod-counter.ts';

/** Each step has the pods, of which those in capitals have run a task, and the number of waiting tasks. */
function countAfter(steps: readonly (readonly [string, number])[], fromStatus?: UnusedPods): UnusedPods | undefined {
  const counter = new UnusedPodCounter();
  const results = steps.map(([pods, waiting]) => {
    const names = pods.split('');
    const seen = {
      currentReplicas: names.length,
      demand: { waiting, held: 0, inFlight: 0 },
      workers: names.map((name) => ({ uid: name.toLowerCase(), held: 0 })),
      leases: names.map((name) => ({ podUid: name.toLowerCase(), done: { ended: Number(name < 'a'), workedMs: 0 } })),
    };
    return counter.observe(fromStatus, seen as unknown as PoolObservation);
  });
  return results.at(-1);
}

test("a pool's status counts pods that were started for a backlog but removed without running a task, adding to its earlier count", () => {
  const steps = [
    ['', 0],
    ['abcd', 9],
    ['Abcd', 0],
    ['', 0],
  ] as const;
  expect(countAfter(steps)).toEqual({ count: 3, of: 4 });
  expect(countAfter(steps, { count: 2, of: 10 })).toEqual({ count: 5, of: 14 });
});

test.each([
  [
    'a rollout has replaced',
    [
      ['', 0],
      ['abc', 9],
      ['def', 0],
    ],
  ],
  [
    'were started without waiting tasks',
    [
      ['', 0],
      ['abc', 0],
      ['', 0],
    ],
  ],
  [
    'existed before this operator',
    [
      ['abc', 9],
      ['', 0],
    ],
  ],
] as const)("a pool's count of pods that never ran a task leaves out pods that %s", (_, steps) => {
  expect(countAfter(steps)).toBeUndefined();
});

function poolWith(autoscaling: object, status: object): ObservedPool {
  const running = { conditions: [], replicas: 2, readyReplicas: 2 };
  const spec = { queues: ['a'], autoscaling: { minReplicas: 0, maxReplicas: 9, tasksPerSlot: 1, ...autoscaling } };
  return {
    metadata: { namespace: 'ml', name: 'gpu' },
    spec,
    status: { ...running, ...status },
  } as unknown as ObservedPool;
}

test('`kubectl arpeggio why` and `doctor` report a pool many of whose pods never ran a task, and suggest the Adaptive scaling policy', () => {
  const pool = poolWith({ tasksPerSlot: 2 }, { unusedPods: { count: 14, of: 20 } });
  const why = {
    sentence: expect.stringContaining(
      '14 of the last 20 pods of WorkerPool gpu ended without having run a task',
    ) as string,
    command: expect.stringContaining('{"autoscaling":{"policy":"Adaptive","tasksPerSlot":1}}') as string,
  };
  expect(whyPool(pool).others).toMatchObject([why]);
  expect(findTroubles({ pools: [pool] })).toMatchObject([{ why, level: 'Warning' }]);
  expect(findTroubles({ pools: [poolWith({}, { unusedPods: { count: 6, of: 50 } })] })).toEqual([]);
});

test("for a pool with the Adaptive scaling policy, `kubectl arpeggio why` shows the tasks' wait, the pods' utilization and the reason for its size", () => {
  const adaptive = { targetWait: '30s', p95Wait: '41s', busyPercent: 62, obstacle: 'no GPU is free' };
  const pool = poolWith({ policy: 'Adaptive' }, { adaptive, lastDecision: { replicas: 2, message: 'bursts recur' } });
  expect(
    flattenWhy(whyPool(pool))
      .map(({ sentence }) => sentence)
      .slice(1),
  ).toEqual([
    'it cannot keep its targetWait of 30s: no GPU is free',
    '95% of its recent tasks began within 41s (the target is 30s), and its pods were busy 62% of the time',
    'its size is 2: bursts recur',
  ]);
});
