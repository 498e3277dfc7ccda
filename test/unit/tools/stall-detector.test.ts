import { expect, it } from 'vitest';
import { StallDetector } from '../../../tools/bench/stall-detector.ts';

it('the stall detector of the test tools keeps waiting for a slow worker as long as tasks keep ending', () => {
  const standstill = new StallDetector(60);
  const looks = Array.from({ length: 100 }, (_, index) => standstill.isStalled(`${100 - index} wait`, index * 50));
  expect(looks).not.toContain(true);
});

it('the stall detector of the test tools gives up when there has been no progress for too long', () => {
  const standstill = new StallDetector(60);
  const looks = [
    ['3 wait', 0],
    ['2 wait', 50],
    ['2 wait', 110],
    ['2 wait', 111],
  ] as const;
  expect(looks.map(([seen, atMs]) => standstill.isStalled(seen, atMs))).toEqual([false, false, false, true]);
});
