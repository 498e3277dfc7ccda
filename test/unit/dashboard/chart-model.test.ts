import { expect, test } from 'vitest';
import {
  countAxisMax,
  gapsOf,
  pathsOf,
  rateAxisMax,
  secondsAxisMax,
  segmentsOf,
  ticksOf,
} from '../../../dashboard/page/charts/chart-model.ts';

const span = { fromMs: 0, toMs: 100, stepMs: 10 };
const momentsOf = (values: Record<number, number | undefined>) =>
  Object.entries(values).map(([atMs, value]) => ({ atMs: Number(atMs), value }));

test("a chart's line is interrupted at a missing minute or an unknown value", () => {
  const stretches = segmentsOf(momentsOf({ 0: 1, 10: 2, 30: 0, 40: undefined, 50: 4 }), span);
  expect(stretches.map((stretch) => pathsOf(stretch, span, 4).line)).toEqual([
    'M0 750.0V750.0H100V500.0H200',
    'M300 1000.0V1000.0H400',
    'M500 0.0V0.0H600',
  ]);
});

test.each([
  ['nothing is known', {}, [[0, 100]]],
  ['0 is known', { 0: 0, 10: 0, 20: 0, 30: 0, 40: 0, 50: 0, 60: 0, 70: 0, 80: 0, 90: 0 }, []],
  ['the latest minutes may still come', { 70: 1 }, [[0, 70]]],
  ['the numbers have stopped', { 0: 1, 10: undefined }, [[10, 100]]],
])('a dashboard chart marks only the periods without data as gaps: %s', (_why, values, gaps) => {
  expect(gapsOf(momentsOf(values), span)).toEqual(gaps);
});

test("a chart's axis ends at a round number of its unit", () => {
  expect([0, 1, 3, 42, 3_879].map(countAxisMax)).toEqual([2, 2, 4, 60, 4_000]);
  expect([0.03, 45, 61, 3_000, 9_000].map(secondsAxisMax)).toEqual([0.04, 60, 120, 3_600, 14_400]);
  expect([0.05, 0.9, 12].map(rateAxisMax)).toEqual([4 / 60, 1, 20]);
});

test("a chart's time labels are at round hours of the local clock", () => {
  const hour = 3_600_000;
  const ticks = ticksOf({ fromMs: 0, toMs: 6 * hour, stepMs: 60_000 }, 5.5 * hour);
  expect(ticks.map((atMs) => atMs / hour)).toEqual([0.5, 2.5, 4.5]);
});
