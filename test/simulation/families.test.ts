import { describe, expect, test } from 'vitest';
import { families } from '../../tools/simulation/world-config/families.ts';
import { runSeeds } from '../../tools/simulation/runner/run-seeds.ts';
import { isFullRun } from '../support/vitest/full-run.ts';

const count = 24;
const ofFullRun = new Set(['wrongOperatorClocks', 'wrongApiClock', 'jumpingRedis']);
const tested = Object.entries(families).filter(([name]) => isFullRun || !ofFullRun.has(name));

describe.each(tested)('the simulated clusters of the scenario type %s', (family, { promise, bug }) => {
  test(`keep every invariant, and at least a third of them reach a situation that tests invariant ${promise}`, async () => {
    const { seeds, failures, checked, faults } = await runSeeds({ from: 1, count, family });
    expect(failures.map(({ seed, violation }) => `--family ${family} --seed ${seed}: ${violation}`)).toEqual([]);
    expect(seeds).toBe(count);
    expect(checked[promise]).toBeGreaterThanOrEqual(count / 3);
    expect(faults).not.toEqual({});
  });

  test(`violate invariant ${promise} when the bug ${bug} is injected on purpose`, async () => {
    const { failures } = await runSeeds({ from: 1, count, family, bug, endsAtFailure: true, threads: 1 });
    expect(failures[0]?.violation).toMatch(`${promise}: `);
  });
});
