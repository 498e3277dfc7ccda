import { expect, test } from 'vitest';
import { smallWorld } from '../../tools/simulation/runner/exhaustive.ts';
import type { FaultKind } from '../../tools/simulation/kernel/faults.ts';
import { immutableChain } from '../../tools/simulation/bugs/recovery-bugs.ts';
import { addToTally, emptyTally } from '../../tools/simulation/runner/tally.ts';
import { runSeed } from '../../tools/simulation/runner/run-seed.ts';

test('in simulation, a run that Redis and the operator have both lost ends as DataLost if its state was too large to copy into the Workflow status', async () => {
  const strengths = new Map<FaultKind, number>([
    ['RedisWiped', 4],
    ['OperatorCrash', 3],
  ]);
  const options = smallWorld(immutableChain(6), {
    strengths,
    taskMs: 1_500,
    faultsEndMs: 60_000,
    hasNoCheckpoints: true,
  });
  const tally = emptyTally();
  for (let seed = 1; seed <= 20; seed += 1) addToTally(tally, await runSeed(seed, options));
  const { failures, uses } = tally;
  expect(failures).toEqual([]);
  expect(uses['NoCheckpointLeft']).toBeGreaterThan(0);
});

test('in simulation, a task whose result keeps vanishing from Redis counts as the documented exception LostAttempt, not as an invariant violation', async () => {
  const strengths = new Map<FaultKind, number>([
    ['ResultVanishes', 1],
    ['HintLost', 1],
  ]);
  const options = smallWorld(immutableChain(1), { strengths, faultsEndMs: 600_000 });
  const { violation, findings } = await runSeed(1, options);
  expect(violation).toBeUndefined();
  expect([...findings.uses.keys()]).toContain('LostAttempt');
});
