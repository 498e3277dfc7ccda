import { expect, test } from 'vitest';
import { runSeed } from '../../../tools/simulation/seed-run.ts';

test('idleTimeout runs from a task that was seen only while the Deployment could not be written', async () => {
  const { violation, struck } = await runSeed(741_142_283, {});
  expect(JSON.stringify(struck), 'this seed no longer draws both faults').toMatch(/ApiThrottles.*ApiConflict/);
  expect(violation).toBeUndefined();
});

test('a run may be told each time that its pool is stuck anew', async () => {
  const { violation, struck } = await runSeed(234_577, {});
  expect(JSON.stringify(struck), 'this seed no longer draws the deaths').toContain('TaskGreedy');
  expect(violation).toBeUndefined();
});
