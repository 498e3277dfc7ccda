import { expect, test } from 'vitest';
import { HistorySample } from '#core/runs/worker-driven/history-sample.ts';

/** How many of so many successes in one second are recorded. */
function recorded(sample: HistorySample, second: number, count: number, kind = 'uploads'): number {
  const times = Array.from({ length: count }, (_, at) => (second + at / count) * 1_000);
  return times.filter((nowMs) => sample.includes(kind, nowMs)).length;
}

test.for([
  { rate: 100, kept: [100, 100, 100] },
  { rate: 125, kept: [100, 80, 80] },
  { rate: 5_000, kept: [100, 10, 10] },
])(
  'of $rate successful runs a second, the run history records only $kept in the first three seconds',
  ({ rate, kept }) => {
    const sample = new HistorySample();
    expect([1, 2, 3].map((second) => recorded(sample, second, rate))).toEqual(kept);
  },
);

test('a flood of one canvas does not keep a rare canvas out of the run history, and sampling stops after the flood', () => {
  const sample = new HistorySample();
  recorded(sample, 1, 5_000);
  recorded(sample, 2, 5_000);
  expect(recorded(sample, 2, 1, 'invoices')).toBe(1);
  expect(recorded(sample, 4, 100)).toBe(100);
});
