import { expect, test } from 'vitest';
import { detectGrowth } from '../../../tools/endurance/memory/detect-growth.ts';

test.each([
  ['memory that rises only during the warm-up', (minute: number) => Math.min(minute, 11) * 50_000, false],
  ['memory that varies', (minute: number) => 500_000 + (minute % 2) * 200_000, false],
  ['a leak of 100 bytes a second', (minute: number) => 500_000 + minute * 6_000, true],
])("the endurance test's memory check tells a leak from normal use, given %s", (_, bytesAt, isGrowing) => {
  const samples = Array.from({ length: 60 }, (_, minute) => ({ minute, bytes: new Map([['a', bytesAt(minute)]]) }));
  expect(detectGrowth(samples).isGrowing).toBe(isGrowing);
});
