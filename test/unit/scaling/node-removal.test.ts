import { expect, test } from 'vitest';
import { continuedPeriod, decideEvictionState } from '#core/scaling/eviction-annotation.ts';

test.each([
  {
    why: 'a task of seconds is not worth a note',
    isBusy: true,
    forMs: 9_999,
    noted: undefined,
    want: { atMs: 10_000 },
  },
  { why: 'who is busy for longer is', isBusy: true, forMs: 10_000, noted: undefined, want: { note: 'Busy' } },
  { why: 'what is noted stands', isBusy: true, forMs: 99_999, noted: 'Busy', want: {} },
  { why: 'between two tasks nothing changes', isBusy: false, forMs: 119_999, noted: 'Busy', want: { atMs: 120_000 } },
  {
    why: 'who has nothing to do for long may go with its node',
    isBusy: false,
    forMs: 120_000,
    noted: 'Busy',
    want: { note: 'Idle' },
  },
  { why: 'and so may one that never had', isBusy: false, forMs: 120_000, noted: undefined, want: { note: 'Idle' } },
] as const)('$why', ({ isBusy, forMs, noted, want }) => {
  expect(decideEvictionState({ isBusy, sinceMs: 0 }, noted, forMs)).toEqual(want);
});

test('a spell lasts until the pod is seen otherwise', () => {
  const busy = continuedPeriod(undefined, true, 5);
  expect(continuedPeriod(busy, true, 9)).toEqual({ isBusy: true, sinceMs: 5 });
  expect(continuedPeriod(busy, false, 9)).toEqual({ isBusy: false, sinceMs: 9 });
});
