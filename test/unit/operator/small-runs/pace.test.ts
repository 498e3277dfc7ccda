import { expect, test } from 'vitest';
import { Pace } from '#operator/small-runs/pace.ts';

/** A loop that has made a pass with one turn every `everyMs`, until 1,000 ms. */
function after(everyMs: number): Pace {
  const pace = new Pace();
  for (let atMs = 0; atMs <= 1_000; atMs += everyMs) pace.notePass(1, atMs);
  return pace;
}

test('a busy loop whose workers have a backlog leaves 20 ms between its passes', () => {
  expect([1_000, 1_015, 1_020, 1_500].map((nowMs) => after(2).waitMs(500, nowMs))).toEqual([20, 5, 0, 0]);
});

test('chains that run one after the other never wait, however quick they are', () => {
  expect(after(1).waitMs(1, 1_000)).toBe(0);
});

test('a chain beside many slow tasks does not wait', () => {
  expect(after(50).waitMs(5_000, 1_000)).toBe(0);
});

test('the first chain after a flood does not wait', () => {
  const pace = after(2);
  pace.notePass(1, 1_600);
  expect(pace.waitMs(500, 1_601)).toBe(0);
});
