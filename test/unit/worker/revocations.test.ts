import { expect, test } from 'vitest';
import { Revocations } from '#worker/runtime/intake/revocations.ts';

const HOURS_3 = 3 * 3_600_000;

test('a worker remembers a revoked task id for three hours after it was last announced', () => {
  const revocations = new Revocations();
  revocations.add(['a', 'b'], 0);
  revocations.add(['a'], 1_000);
  expect(revocations.has('a', HOURS_3)).toBe(true);
  expect(revocations.has('b', HOURS_3)).toBe(false);
  expect(revocations.ids(HOURS_3)).toEqual(['a']);
  expect(revocations.has('a', HOURS_3 + 1_000)).toBe(false);
});

test('a worker remembers only the latest 50,000 revoked task ids', () => {
  const revocations = new Revocations();
  revocations.add(
    Array.from({ length: 50_010 }, (_each, index) => `t${index}`),
    0,
  );
  expect(revocations.ids(1)).toHaveLength(50_000);
  expect([revocations.has('t9', 1), revocations.has('t10', 1)]).toEqual([false, true]);
});
