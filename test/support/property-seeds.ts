import type { TestOptions } from 'vitest';

declare module 'vitest' {
  interface TaskMeta {
    keptSeeds?: readonly number[];
  }
}

/** The variable that holds another seed for all properties. */
export const SEED_VARIABLE = 'ARPEGGIO_PROPERTY_SEED';

/** With a fixed seed, fast-check tries the same cases in every run. So a red property means that the code has changed. */
const FIXED_SEED = 1;

/** The seed of all properties, given the value of `SEED_VARIABLE`. */
export function propertySeed(wanted: string | undefined): number {
  if (wanted === undefined || wanted === '') return FIXED_SEED;
  if (/^-?\d{1,15}$/.test(wanted)) return Number(wanted);
  throw new Error(`${SEED_VARIABLE} is ${wanted}; give a whole number, or leave it out for the fixed seed`);
}

/** Options of a test that runs it again with each seed that once found a fault: `test('…', alsoWithSeeds(42), …)`. */
export function alsoWithSeeds(...keptSeeds: readonly number[]): TestOptions {
  return { repeats: keptSeeds.length, meta: { keptSeeds } };
}
