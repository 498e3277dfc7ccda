import { expect, test } from 'vitest';
import { WriteRateLimiter } from '#operator/controllers/workflow/workflow-status-writer.ts';

test("the write rate limiter allows a burst of one second's writes, and makes further writes wait in order of arrival", () => {
  const turns = new WriteRateLimiter(5);
  const waits = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h'].map((who) => turns.waitMs(who, 10_000));
  expect(waits).toEqual([0, 0, 0, 0, 0, 0, 200, 400]);
  expect([turns.waitMs('h', 10_100), turns.waitMs('g', 10_100)]).toEqual([300, 100]);
  expect([turns.waitMs('g', 10_200), turns.waitMs('h', 10_400)]).toEqual([0, 0]);
});

test('the write rate limiter grants one write at a time, so that constant writers share the rate equally', () => {
  const turns = new WriteRateLimiter(1);
  const written = Array.from({ length: 600 }, (_, second) =>
    ['a', 'b', 'c'].filter((who) => turns.waitMs(who, second * 1_000) === 0),
  );
  const counts = ['a', 'b', 'c'].map((who) => written.flat().filter((each) => each === who).length);
  expect(counts.reduce((sum, count) => sum + count, 0)).toBeLessThanOrEqual(602);
  for (const count of counts) expect(count).toBeGreaterThan(190);
});
