import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { alsoWithSeeds, propertySeed, SEED_VARIABLE } from '../../support/vitest/property-seeds.ts';

const seedOfAProperty = (): number => fc.check(fc.property(fc.nat(), () => true)).seed;
const seedOfRun = propertySeed(process.env[SEED_VARIABLE]);

test.each([
  { wanted: undefined, seed: 1 },
  { wanted: '', seed: 1 },
  { wanted: '-1873', seed: -1873 },
])('with $wanted in the variable, properties have the seed $seed', ({ wanted, seed }) => {
  expect(propertySeed(wanted)).toBe(seed);
});

test('a seed that is no number is refused, with the way out', () => {
  expect(() => propertySeed('new')).toThrow('ARPEGGIO_PROPERTY_SEED is new; give a whole number');
});

describe('a property that names no seed', () => {
  const used: number[] = [];

  test('runs with that of the run first, and then with each that it keeps', alsoWithSeeds(42, -7), () => {
    used.push(seedOfAProperty());
    expect(used).toEqual([seedOfRun, 42, -7].slice(0, used.length));
  });

  test('has that of the run, also after a test that kept others', () => {
    expect(used).toHaveLength(3);
    expect(seedOfAProperty()).toBe(seedOfRun);
  });
});
