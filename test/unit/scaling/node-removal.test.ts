import { expect, test } from 'vitest';
import { continuedPeriod, decideEvictionState } from '#core/pools/scaling/eviction-annotation.ts';

test.each([
  {
    why: 'a task of a few seconds does not mark it busy',
    isBusy: true,
    forMs: 9_999,
    noted: undefined,
    want: { atMs: 10_000 },
  },
  { why: 'ten seconds of work mark it busy', isBusy: true, forMs: 10_000, noted: undefined, want: { note: 'Busy' } },
  { why: 'a busy mark is not written again', isBusy: true, forMs: 99_999, noted: 'Busy', want: {} },
  { why: 'between two tasks nothing changes', isBusy: false, forMs: 119_999, noted: 'Busy', want: { atMs: 120_000 } },
  {
    why: 'two idle minutes mark it idle',
    isBusy: false,
    forMs: 120_000,
    noted: 'Busy',
    want: { note: 'Idle' },
  },
  {
    why: 'a pod that never had work is marked idle too',
    isBusy: false,
    forMs: 120_000,
    noted: undefined,
    want: { note: 'Idle' },
  },
] as const)(
  'a worker pod is protected against node scale-down only while it is busy: $why',
  ({ isBusy, forMs, noted, want }) => {
    expect(decideEvictionState({ isBusy, sinceMs: 0 }, noted, forMs)).toEqual(want);
  },
);

test("the timestamp of a worker pod's busy or idle state changes only when the pod switches between busy and idle", () => {
  const busy = continuedPeriod(undefined, true, 5);
  expect(continuedPeriod(busy, true, 9)).toEqual({ isBusy: true, sinceMs: 5 });
  expect(continuedPeriod(busy, false, 9)).toEqual({ isBusy: false, sinceMs: 9 });
});
