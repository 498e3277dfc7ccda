import { describe, expect, test } from 'vitest';
import { mergeReplacedProcesses } from '#core/resources/worker-pool/replaced-processes.ts';
import { describeReplacedProcesses } from '#core/reports/why/pools/replaced-processes.ts';
import type { ObservedPool } from '#core/reports/why/why.ts';

const nowMs = Date.parse('2027-01-08T12:00:00Z');
const gone = { pod: 'gpu-a', count: 2, task: 'embed', cudaError: 'CUDA_ERROR_ASSERT', at: '2027-01-08T09:00:00Z' };
const report = { count: 3, task: 'train', atMs: nowMs - 1_000 };
const live = { pod: 'gpu-b', count: 3, task: 'train', at: '2027-01-08T11:59:59Z' };

describe('the replaced processes in the status of a pool', () => {
  test.each([
    ['are absent if no pod has replaced one', [], [], undefined],
    ['keep a pod that is gone, after the later ones', [gone], [['gpu-b', report]], [live, gone]],
    ['count a pod once', [{ ...live, count: 1 }], [['gpu-b', report]], [live]],
    ['drop a pod after a day', [{ ...gone, at: '2027-01-07T12:00:00Z' }], [], undefined],
  ] as const)('%s', (_, shown, reports, expected) => {
    expect(mergeReplacedProcesses([...shown], new Map(reports), nowMs)).toEqual(expected);
  });

  test('list ten pods at most', () => {
    const reports = new Map(Array.from({ length: 12 }, (_, at) => [`gpu-${at}`, report]));
    expect(mergeReplacedProcesses([], reports, nowMs)).toHaveLength(10);
  });
});

test.each([
  [[live, gone], '5 times, last at 2027-01-08T11:59:59Z in pod gpu-b, because train did not stop after a cancel'],
  [[gone], '2 times, last at 2027-01-08T09:00:00Z in pod gpu-a, because embed ended with a dead CUDA context'],
])('`why` says how often a pool replaced a process, and after which task (%#)', (replacedProcesses, sentence) => {
  const pool = { metadata: { name: 'gpu', namespace: 'ml' }, status: { replacedProcesses } } as ObservedPool;
  expect(describeReplacedProcesses(pool)?.sentence).toContain(sentence);
});
