import { describe, expect, test } from 'vitest';
import { KnownSlots } from '../../tools/simulation/oracle/pools/known-slots.ts';
import { maxWaiting } from '../../tools/simulation/oracle/runs/backpressure-limit.ts';

describe('the slots that an operator may know of', () => {
  const known = new KnownSlots();
  known.recordReady(1_000, 6);
  known.recordReported(1_200, 18);
  known.recordReady(1_500, 12);
  known.recordReported(1_700, 0);
  known.recordReady(1_800, 0);

  test.each([
    { sinceMs: 900, range: { least: 0, most: 18 }, why: 'all that was told since' },
    { sinceMs: 1_100, range: { least: 0, most: 18 }, why: 'what was told before and held then' },
    { sinceMs: 1_750, range: { least: 0, most: 12 }, why: 'not what had been replaced by then' },
    { sinceMs: 1_900, range: { least: 0, most: 0 }, why: 'none once the last pod was gone by then' },
  ])('are $range since $sinceMs ms: $why', ({ sinceMs, range }) => {
    expect(known.since(sinceMs)).toEqual(range);
  });

  test('are never none while some were ready all the time', () => {
    const steady = new KnownSlots();
    steady.recordReady(1_000, 3);
    expect(steady.since(2_000)).toEqual({ least: 3, most: 3 });
  });
});

test.each([
  { least: 0, most: 0, recentClaims: 0, may: 64 + 3, why: 'no worker is known' },
  { least: 18, most: 18, recentClaims: 0, may: 2 * 18 + 16 + 9 + 18, why: '18 slots are, and may all be free' },
  { least: 0, most: 18, recentClaims: 0, may: 2 * 18 + 16 + 9 + 18, why: '18 slots have just come or gone' },
  { least: 0, most: 2, recentClaims: 0, handedBack: 5, may: 64 + 3 + 5, why: 'slots went and handed five back' },
  { least: 0, most: 2, recentClaims: 0, may: 64 + 3, why: 'few are, and a moment ago none was' },
  { least: 2, most: 2, recentClaims: 0, may: 2 * 2 + 16 + 1 + 3, why: 'few are, for long' },
  { least: 2, most: 2, recentClaims: 50, may: 50 + 1 + 3, why: 'they are so fast' },
])('$may messages of three runs may wait where $why', ({ least, most, recentClaims, handedBack = 0, may }) => {
  expect(maxWaiting({ slots: { min: least, max: most }, recentClaims, handedBack, runs: 3 })).toBe(may);
});
