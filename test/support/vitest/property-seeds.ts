// Chooses the random seeds of the property-based tests. `test/support/vitest/seed-properties.ts` applies those of
// fast-check before each test.
import type { TestOptions } from 'vitest';

declare module 'vitest' {
  interface TaskMeta {
    keptSeeds?: readonly number[];
  }
}

/** The environment variable that overrides the seed of all properties. */
export const SEED_VARIABLE = 'ARPEGGIO_PROPERTY_SEED';

/**
 * With a fixed seed, fast-check tries the same cases in every run, so a property that starts to fail means that the
 * code has changed.
 */
const FIXED_SEED = 1;

/** The seed of all properties, given the value of `SEED_VARIABLE`. */
export function propertySeed(configured: string | undefined): number {
  if (configured === undefined || configured === '') return FIXED_SEED;
  if (/^-?\d{1,15}$/.test(configured)) return Number(configured);
  throw new Error(`${SEED_VARIABLE} is ${configured}; give a whole number, or leave it out for the fixed seed`);
}

/** Test options that repeat a test with each seed that once found a bug: `test('…', alsoWithSeeds(42), …)`. */
export function alsoWithSeeds(...keptSeeds: readonly number[]): TestOptions {
  return { repeats: keptSeeds.length, meta: { keptSeeds } };
}

/** The seeds that an environment variable names, as one number or as a range such as `1-1000`. */
export function seedsIn(variable: string, usual: string): readonly number[] {
  const range = process.env[variable] ?? usual;
  const [, first, last = first] = /^(\d+)(?:-(\d+))?$/.exec(range) ?? [];
  if (first === undefined || Number(last) < Number(first))
    throw new Error(`${variable} is ${range}; give one seed, or a range such as 1-1000`);
  return Array.from({ length: Number(last) - Number(first) + 1 }, (_, n) => Number(first) + n);
}
