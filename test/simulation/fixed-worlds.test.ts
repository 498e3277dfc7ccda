import { expect, test } from 'vitest';
import { sequentialCalls, limitedMap } from '../../tools/simulation/canvas/fixed-maps.ts';
import { smallWorld } from '../../tools/simulation/runner/exhaustive.ts';
import type { FaultKind } from '../../tools/simulation/kernel/faults.ts';
import { runSeed } from '../../tools/simulation/runner/run-seed.ts';

const faulty = (strengths: Partial<Record<FaultKind, number>>, faultsEndMs: number) => ({
  strengths: new Map(Object.entries(strengths) as [FaultKind, number][]),
  faultsEndMs,
});

const worlds = [
  ['MembersAgain', smallWorld(limitedMap, { ...faulty({ ValuesLost: 4, OperatorCrash: 4 }, 20_000), taskMs: 1_500 })],
  ['CacheAfterFault', smallWorld(sequentialCalls, faulty({ Slow: 0.2, AnswerLost: 0.1 }, 60_000))],
] as const;

test.for(worlds)(
  "the documented exception %s to the simulation's invariants is triggered by at least one simulated cluster",
  async ([allowance, options]) => {
    let isUsed = false;
    for (let seed = 1; seed <= 60 && !isUsed; seed += 1) {
      const { violation, findings } = await runSeed(seed, options);
      expect(violation, `seed ${seed}`).toBeUndefined();
      isUsed = findings.uses.has(allowance);
    }
    expect(isUsed).toBe(true);
  },
);

test("in simulation, a WorkerPool keeps every invariant when a short task runs during a slow write of the pool's status", async () => {
  const { violation, struck } = await runSeed(282, {
    pools: true,
    swarm: (drawn) => ({ ...drawn, size: { ...drawn.size, timers: 0.7 } }),
  });
  expect(JSON.stringify(struck), 'this seed no longer draws its faults').toMatch(/Slow@operator/);
  expect(violation).toBeUndefined();
});
