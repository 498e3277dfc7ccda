import { expect, test } from 'vitest';
import { runSeed } from '../../tools/simulation/seed-run.ts';

test('callbacks that wait in an outbox while Redis loses their run may have the earlier result', async () => {
  const { violation, struck } = await runSeed(672_483_225, {});
  expect(JSON.stringify(struck), 'this seed no longer draws the loss').toContain('RunLost');
  expect(violation).toBeUndefined();
});
