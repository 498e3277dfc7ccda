import { expect, test } from 'vitest';
import { runSeed } from '../../tools/simulation/seed-run.ts';

/** What a world shows that chance seldom draws, its seed, and the faults that it needs for that. */
const worlds: readonly (readonly [shows: string, seed: number, faults: RegExp])[] = [
  ['callbacks that wait in an outbox while Redis loses their run may have the earlier result', 672_483_225, /RunLost/],
  [
    'a leader may show the end that it saw, while a second one runs the lost run again',
    21_548,
    /TwoLeaders.*ValuesLost/,
  ],
  [
    'a callback may have a result that a second leader then replaces by an earlier one',
    285_320,
    /TwoLeaders.*RedisWiped/,
  ],
  ['a task that is due may wait for room in its queue, which narrow runs have filled together', 258_580, /^\[\]$/],
  ['the only operator leads again if it restarts just when a new leader is looked for', 144_480_048, /OperatorCrash/],
  ['idleTimeout runs from a task that was seen only while writes failed', 741_142_283, /ApiThrottles.*ApiConflict/],
  ['a run may be told each time that its pool is stuck anew', 234_577, /TaskGreedy/],
];

test.each(worlds)('%s', async (_shows, seed, faults) => {
  const { violation, struck } = await runSeed(seed, {});
  expect(JSON.stringify(struck), 'this seed no longer draws its faults').toMatch(faults);
  expect(violation).toBeUndefined();
});
