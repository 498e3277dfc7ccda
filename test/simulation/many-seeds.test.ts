import { describe, expect, test } from 'vitest';
import { isFullRun } from '../support/vitest/full-run.ts';
import { runSeeds } from '../../tools/simulation/runner/run-seeds.ts';
import { allowances } from '../../tools/simulation/oracle/allowances.ts';
import { findUncovered, rarelyCovered } from '../../tools/simulation/oracle/coverage.ts';
import { fixedSeeds } from '../../tools/simulation/runner/seeds.ts';
import { formatStrictness, findUndercheckedInvariants } from '../../tools/simulation/runner/strictness.ts';

const { count } = fixedSeeds;

/** Worlds shift when the operator changes the order of its calls, so a count may be off by half and by a few worlds. */
function isNear(worlds: number, recorded: number): boolean {
  return worlds <= 1.5 * recorded + 8 && worlds >= recorded / 1.5 - 8;
}

describe('the workflow engine, in simulated clusters with random faults,', () => {
  test('keeps every invariant for the first 300 standard seeds, and is deterministic', async () => {
    const { seeds, failures } = await runSeeds({ ...fixedSeeds, count: 300, twice: 30 });
    expect(failures).toEqual([]);
    expect(seeds).toBe(300);
  });

  // A world that hangs fails this test long before its timeout (`world-threads.ts`).
  test.runIf(isFullRun)(
    `keeps every invariant for ${count} standard seeds, which together cover the expected kinds of faults and events`,
    { timeout: 3_600_000 },
    async () => {
      const tally = await runSeeds({ ...fixedSeeds, twice: 200 });
      const { seeds, failures, faults, coverage, excused } = tally;
      console.log(formatStrictness(tally));
      const commands = failures.map(
        ({ seed, violation }) => `npm run simulate -- --seed ${seed} --trace: ${violation}`,
      );
      expect(commands).toEqual([]);
      expect(seeds).toBe(count);
      // Worlds in which nothing goes wrong would prove nothing.
      const struck = Object.values(faults).reduce((sum, times) => sum + times, 0);
      expect(struck).toBeGreaterThan(count);
      expect(findUncovered(faults, coverage).filter((each) => !rarelyCovered.has(each))).toEqual([]);
      expect(
        findUndercheckedInvariants(tally),
        'promises below their share in tools/simulation/oracle/invariants.ts',
      ).toEqual([]);
      const drifted = Object.entries(allowances)
        .filter(([name, { worlds }]) => !isNear(excused[name] ?? 0, worlds))
        .map(([name, { worlds }]) => `${name}: ${excused[name] ?? 0} worlds, recorded ${worlds}`);
      expect(drifted, 'allowances whose count is not that of tools/simulation/oracle/allowances.ts').toEqual([]);
    },
  );

  test('keeps every invariant for workflows that are dependency graphs instead of trees', async () => {
    const { seeds, failures } = await runSeeds({ from: 1, count: 80, graphs: true });
    expect(failures).toEqual([]);
    expect(seeds).toBe(80);
  });

  test('keeps every invariant for workflows whose task results are cached', async () => {
    const { seeds, failures, excused } = await runSeeds({ from: 55, count: 40, cached: true });
    expect(failures).toEqual([]);
    expect(seeds).toBe(40);
    expect(excused['SameCall']).toBeGreaterThan(0);
    expect(excused['BatchesNoted']).toBeGreaterThan(0);
  });

  test('has a coverage report that lists the kinds of faults and events that no simulation produced', () => {
    expect(findUncovered({}, {})).toContain('RedisWiped');
    expect(findUncovered({}, {})).toContain('Published × Running');
    expect(findUncovered({ RedisWiped: 1 }, { 'Published × Running': 3 })).not.toContain('RedisWiped');
  });
});
