import { expect, test } from 'vitest';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { RunAdmission } from '#core/runs/workflow/admission/run-admission.ts';
import { estimateWorkflowMemory } from '#core/runs/workflow/admission/memory-estimate.ts';

/** The first letter of a run is its line. */
function admission(allBytes: number, maxGuaranteedBytes = 0) {
  const runs = new RunAdmission(() => ({ allBytes, guaranteedBytesPerQueue: 10, maxGuaranteedBytes }));
  const ask = (keys: string, bytes = 10) => {
    for (const key of keys.split(' ')) runs.enqueue(key, { queue: key.charAt(0), bytes });
    return runs.admit().join(' ');
  };
  const end = (key: string) => {
    runs.release(key);
    return runs.admit().join(' ');
  };
  return { runs, ask, end };
}

test("runs that wait for the operator's memory budget are admitted in order of arrival, and keep their place when they ask again", () => {
  const { ask, end } = admission(20);
  expect([ask('a1 a2 a3 a4'), ask('a3 a1'), end('a1'), end('a1'), end('a3')]).toEqual(['a1 a2', '', 'a3', '', 'a4']);
});

test("a run that ends while still waiting for the operator's memory budget frees no memory for other runs", () => {
  const { ask, end } = admission(10);
  expect([ask('a1 a2 a3'), end('a2'), end('a1')]).toEqual(['a1', '', 'a3']);
});

test("a run's memory use counts against the operator's memory budget for the queue that first admitted it, not for any other queue", () => {
  const { runs, ask } = admission(10);
  ask('a1');
  runs.hold('a1', { queue: 'b', bytes: 10 });
  expect([ask('a2'), ask('b1')]).toEqual(['', 'b1']);
});

test("when runs wait for the operator's memory budget, the queue whose runs use the least memory goes next", () => {
  const { ask, end } = admission(30);
  expect([ask('a1 a2 a3 a4'), ask('b1 b2', 5), end('a1')]).toEqual(['a1 a2 a3', 'b1', 'b2']);
});

test('when one queue floods the operator with runs, other queues still get a minimum share of its memory, or at least one run each', () => {
  const { ask, end } = admission(20, 20);
  expect([ask('a1 a2 a3'), ask('b1 b2 b3', 5), ask('c1 c2', 5), end('c1')]).toEqual(['a1 a2', 'b1 b2', 'c1', 'c2']);
});

test('the operator still admits runs one at a time when cached objects use its whole memory budget, however large the runs are', () => {
  const { ask, end } = admission(-100, 30);
  expect([ask('a1 a2', 1_000), end('a1')]).toEqual(['a1', 'a2']);
});

test("an admitted run counts once against the operator's memory budget, with its latest size", () => {
  const { runs, ask } = admission(30);
  runs.hold('a1', { queue: 'a', bytes: 100 });
  expect(ask('a2 a3')).toBe('');
  runs.hold('a1', { queue: 'a', bytes: 20 });
  expect(runs.admit()).toEqual(['a2']);
});

const times = (length: number, each: (index: number) => object) => Array.from({ length }, (_, index) => each(index));

// The last number is what such a run added to the heap of a real operator, after a full collection.
test.each([
  ['a group', { group: times(1_000, (index) => ({ task: 'a', args: [index] })) }, 1_000, 622_000],
  ['a chain', { chain: times(50, () => ({ task: 'a' })) }, 50, 41_000],
  ['a map', { map: { task: 'a', range: 100_000 } }, 100_000, 4_138_000],
  ['a long argument', { task: 'a', args: [times(3_000, (id) => ({ id, u: `s3://b/${id}` }))] }, 1, 324_000],
])(
  "the operator's estimate of its memory use for a Workflow with %s is close to the measured value",
  (_, spec, total, measured) => {
    const { copyBytes, runBytes } = estimateWorkflowMemory({ spec, status: { total } } as Workflow);
    expect(copyBytes + runBytes).toBeGreaterThan(measured * 0.9);
    expect(copyBytes + runBytes).toBeLessThan(measured * 1.5);
  },
);

test('the operator can estimate the memory use of task arguments at any depth of nesting', () => {
  const args: unknown = JSON.parse('['.repeat(100_000) + ']'.repeat(100_000));
  expect(estimateWorkflowMemory({ spec: { args } } as Workflow).copyBytes).toBeGreaterThan(1_000_000);
});
