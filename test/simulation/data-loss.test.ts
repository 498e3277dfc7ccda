import { expect, test } from 'vitest';
import { smallWorld } from '../../tools/simulation/exhaustive.ts';
import type { FaultKind } from '../../tools/simulation/kernel/faults.ts';
import { looseChain } from '../../tools/simulation/recovery-bugs.ts';
import { count, emptyTally, type Tally } from '../../tools/simulation/report.ts';
import { runSeed } from '../../tools/simulation/seed-run.ts';
import type { Swarm } from '../../tools/simulation/swarm.ts';

/** Worlds in which Redis is wiped and leaders crash while a chain runs. */
async function wipedWorlds(
  seeds: number,
  more: readonly [FaultKind, number][],
  change: Partial<Swarm>,
): Promise<Tally> {
  const strengths = new Map<FaultKind, number>([['RedisWiped', 4], ['OperatorCrash', 3], ...more]);
  const options = smallWorld(looseChain(6), { strengths, taskMs: 1_500, faultsEndMs: 60_000, ...change });
  const tally = emptyTally();
  for (let seed = 1; seed <= seeds; seed += 1) count(tally, await runSeed(seed, options));
  return tally;
}

test('a run that nobody remembers ends as DataLost if its checkpoint was too large', async () => {
  const { failures, uses } = await wipedWorlds(20, [], { hasNoCheckpoints: true });
  expect(failures).toEqual([]);
  expect(uses['NoCheckpointLeft']).toBeGreaterThan(0);
}, 600_000);

test('a task whose result keeps vanishing fails, and the judge says why it accepts that', async () => {
  const strengths = new Map<FaultKind, number>([
    ['ResultVanishes', 1],
    ['HintLost', 1],
  ]);
  const options = smallWorld(looseChain(1), { strengths, faultsEndMs: 600_000 });
  const { violation, findings } = await runSeed(1, options);
  expect(violation).toBeUndefined();
  expect([...findings.uses.keys()]).toContain('LostAttempt');
});

test('a new leader that hears late of the latest status recovers a lost run from that status', async () => {
  const { failures, checked } = await wipedWorlds(150, [['WatchLag', 0.3]], { hasNoCheckpoints: false, operators: 3 });
  expect(failures.map(({ seed, violation }) => `${seed}: ${violation}`)).toEqual([]);
  expect(checked['P33']).toBeGreaterThan(5);
}, 600_000);
