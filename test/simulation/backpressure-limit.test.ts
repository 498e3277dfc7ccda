import { describe, expect, test } from 'vitest';
import { KnownSlots } from '../../tools/simulation/oracle/pools/known-slots.ts';
import { maxWaiting } from '../../tools/simulation/oracle/runs/backpressure-limit.ts';

describe("the minimum and maximum worker capacity, as tracked by the simulation's invariant checker,", () => {
  const known = new KnownSlots();
  known.recordReady(1_000, 6);
  known.recordReported(1_200, 18);
  known.recordReady(1_500, 12);
  known.recordReported(1_700, 0);
  known.recordReady(1_800, 0);

  test.each([
    { sinceMs: 900, range: { min: 0, max: 18 }, why: 'every count reported since then is included' },
    { sinceMs: 1_100, range: { min: 0, max: 18 }, why: 'an earlier count that was still valid is included' },
    { sinceMs: 1_750, range: { min: 0, max: 12 }, why: 'a count that had been replaced is excluded' },
    { sinceMs: 1_900, range: { min: 0, max: 0 }, why: 'none once the last pod was gone by then' },
  ])('are $range when measured from $sinceMs ms until now: $why', ({ sinceMs, range }) => {
    expect(known.since(sinceMs)).toEqual(range);
  });

  test('are both above zero if some workers were ready during the whole period', () => {
    const steady = new KnownSlots();
    steady.recordReady(1_000, 3);
    expect(steady.since(2_000)).toEqual({ min: 3, max: 3 });
  });
});

test.each([
  { min: 0, max: 0, recentClaims: 0, may: 64 + 3, why: 'no worker is known' },
  { min: 18, max: 18, recentClaims: 0, may: 2 * 18 + 16 + 9 + 18, why: '18 slots are known, and may all be free' },
  { min: 0, max: 18, recentClaims: 0, may: 2 * 18 + 16 + 9 + 18, why: '18 slots have just come or gone' },
  { min: 0, max: 2, recentClaims: 0, handedBack: 5, may: 64 + 3 + 5, why: 'stopping workers requeued five messages' },
  { min: 0, max: 2, recentClaims: 0, may: 64 + 3, why: 'few slots are known, and a moment ago none was' },
  { min: 2, max: 2, recentClaims: 0, may: 2 * 2 + 16 + 1 + 3, why: 'few slots have been known for a long time' },
  { min: 2, max: 2, recentClaims: 50, may: 50 + 1 + 3, why: 'workers have recently claimed many messages' },
])(
  "the simulation's invariant checker allows three workflow runs at most $may queued messages in total when $why",
  ({ min, max, recentClaims, handedBack = 0, may }) => {
    expect(maxWaiting({ slots: { min, max }, recentClaims, handedBack, runs: 3 })).toBe(may);
  },
);
