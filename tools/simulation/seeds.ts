import { randomInt } from 'node:crypto';

/** The worlds of `npm test`. They are the same in every run, so a red test means a fault. */
export const fixedSeeds = { from: 1, count: 5_000 } as const;

/** A first seed that nobody is likely to have tried. */
export function firstFreshSeed(): number {
  return randomInt(1_000_000, 2_000_000_000);
}
