import { expect, test } from 'vitest';
import { runSeeds } from '../../tools/simulation/runner/run-seeds.ts';

test.each([
  { operators: 2, what: 'worlds of all kinds', from: 1, count: 16 },
  { operators: 4, what: 'worlds of all kinds', from: 101, count: 16 },
  { operators: 4, what: 'worlds with a pool', from: 1_101, count: 3, pools: true },
  { operators: 2, what: 'worlds with canvases of a Celery client', from: 2_001, count: 5, canvases: true },
  {
    operators: 3,
    what: 'worlds whose API server is away while Redis is flushed',
    from: 1,
    count: 4,
    family: 'apiAwayWithLoss',
  },
])(
  'in simulation, $operators operators that divide the namespaces among them keep the same invariants as one operator ($what)',
  async ({ what: _what, ...worlds }) => {
    const { seeds, failures, faults } = await runSeeds(worlds);
    expect(failures.map(({ seed, violation }) => `seed ${seed}: ${violation}`)).toEqual([]);
    expect(seeds).toBe(worlds.count);
    // Worlds in which the runs never change hands would prove nothing.
    expect(faults['OperatorHandsOver']).toBeGreaterThan(0);
  },
);
