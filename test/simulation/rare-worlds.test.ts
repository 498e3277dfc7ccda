import { expect, test } from 'vitest';
import { runSeed } from '../../tools/simulation/seed-run.ts';

test('callbacks that wait in an outbox while Redis loses their run may have the earlier result', async () => {
  const { violation, struck } = await runSeed(672_483_225, {});
  expect(JSON.stringify(struck), 'this seed no longer draws the loss').toContain('RunLost');
  expect(violation).toBeUndefined();
});

test('a leader may show the end that it saw, while a second one runs the lost run again', async () => {
  const { violation, struck } = await runSeed(21_548, {});
  expect(JSON.stringify(struck), 'this seed no longer draws both faults').toMatch(/TwoLeaders.*ValuesLost/);
  expect(violation).toBeUndefined();
});

test('a callback may have a result that was computed again, before a second leader wrote back the earlier one', async () => {
  const { violation, struck } = await runSeed(285_320, {});
  expect(JSON.stringify(struck), 'this seed no longer draws both faults').toMatch(/TwoLeaders.*RedisWiped/);
  expect(violation).toBeUndefined();
});

test('a task that is due may wait for room in its queue, which narrow runs have filled together', async () => {
  expect((await runSeed(258_580, {})).violation).toBeUndefined();
});

test('the only operator leads again if it restarts in the very moment in which a new leader is looked for', async () => {
  const { violation, struck } = await runSeed(144_480_048, {});
  expect(JSON.stringify(struck), 'this seed no longer draws the crash').toContain('OperatorCrash');
  expect(violation).toBeUndefined();
});
