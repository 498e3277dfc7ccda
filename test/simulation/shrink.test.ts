import { expect, test } from 'vitest';
import { plantedBugs } from '../../tools/simulation/bugs/planted-bugs.ts';
import { runSeed } from '../../tools/simulation/runner/run-seed.ts';
import { shrinkFaults } from '../../tools/simulation/runner/shrink.ts';

test('a failing simulation is shrunk to a minimal set of faults that still causes the failure', async () => {
  const { options } = plantedBugs['edgeTriggeredFinish']!;
  for (let seed = 1; ; seed += 1) {
    const { violation, struck } = await runSeed(seed, options);
    if (violation === undefined || struck.length < 2) continue;
    const script = await shrinkFaults(seed, struck, options);
    expect(script.length).toBeLessThan(struck.length);
    expect((await runSeed(seed, { ...options, only: new Set(script) })).violation).toBeDefined();
    for (const key of script) {
      const fewer = new Set(script.filter((each) => each !== key));
      expect((await runSeed(seed, { ...options, only: fewer })).violation).toBeUndefined();
    }
    return;
  }
});
