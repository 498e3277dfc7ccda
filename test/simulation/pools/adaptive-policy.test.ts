import { expect, test } from 'vitest';
import { withAdaptivePolicy } from '../../../tools/simulation/pools/pool-config.ts';
import { oneTimer, severalTimers, withStartAhead } from '../../../tools/simulation/pools/start-ahead-worlds.ts';
import { runSeed } from '../../../tools/simulation/runner/run-seed.ts';
import type { SwarmConfig } from '../../../tools/simulation/world-config/swarm-config.ts';
import { isFullRun } from '../../support/vitest/full-run.ts';

const worlds = isFullRun ? 100 : 15;

/** Pods start in up to 3 s, so they are in time for some of these targets and late for others. */
function adaptive(drawn: SwarmConfig, seed: number): SwarmConfig {
  const waitMs = [500, 2_000, 30_000][seed % 3] ?? 0;
  return { ...drawn, pool: drawn.pool && withAdaptivePolicy(drawn.pool, waitMs) };
}

test('in simulation, a WorkerPool with the adaptive autoscaling policy keeps every invariant, with and without faults and `startAhead`', async () => {
  const violations: string[] = [];
  for (let seed = 1; seed <= worlds; seed += 1) {
    const isAhead = seed % 5 === 0;
    const { violation } = await runSeed(seed, {
      pools: true,
      kinds: seed % 2 === 0 ? [] : undefined,
      ...(isAhead ? { canvases: [oneTimer, severalTimers] } : {}),
      swarm: (drawn) => adaptive(isAhead ? withStartAhead(drawn, 10_000) : drawn, seed),
    });
    if (violation !== undefined) violations.push(`${seed}: ${violation}`);
  }
  expect(violations).toEqual([]);
});
