import { describe, expect, test } from 'vitest';
import { runSeeds } from '../../tools/simulation/runner/run-seeds.ts';
import { plantedBugs } from '../../tools/simulation/bugs/planted-bugs.ts';
import { optionsOf } from '../../tools/simulation/runner/seed-job.ts';

const bugs = Object.entries(plantedBugs).map(([name, { what, within }]) => ({ name, what, within }));

/** Functions are equal only if they are the same one. */
const functions: unknown[] = [];

/** The same text for bugs that are planted in the same worlds. */
function worldsOf(bug: string): string {
  const options = Object.entries(optionsOf({ bug, isHealthy: true })).filter(([, value]) => value !== undefined);
  return JSON.stringify(
    options.toSorted(([one], [other]) => one.localeCompare(other)),
    (_, value: unknown) => {
      if (typeof value !== 'function') return value;
      return functions.includes(value) ? functions.indexOf(value) : functions.push(value) - 1;
    },
  );
}

/** By `worldsOf`: the seed up to which these worlds have kept every promise without a bug. */
const healthyUpTo = new Map<string, number>();

async function expectHealthy(bug: string, lastSeed: number): Promise<void> {
  const known = healthyUpTo.get(worldsOf(bug)) ?? 0;
  if (known >= lastSeed) return;
  const { failures, seeds } = await runSeeds({ from: known + 1, count: lastSeed - known, bug, isHealthy: true });
  expect(failures).toEqual([]);
  expect(seeds).toBe(lastSeed - known);
  healthyUpTo.set(worldsOf(bug), lastSeed);
}

describe('the simulation detects a bug that is injected on purpose', () => {
  test.each(bugs)(
    'the bug $name causes an invariant violation within $within random seeds: $what',
    async ({ name, within }) => {
      // The first seed finds most bugs, and a second thread would run one more for nothing.
      const { failures } = await runSeeds({ from: 1, count: within, bug: name, endsAtFailure: true, threads: 1 });
      const [first] = failures;
      expect(first, 'no seed found it').toBeDefined();
      // A promise was broken; an engine that only fell over would prove nothing about the oracle.
      expect(first?.violation).toMatch(/^P\d+: /);
      // The same worlds without the bug keep every promise: it was the bug that was found.
      await expectHealthy(name, first?.seed ?? 1);
    },
  );
});
