import { expect, test } from 'vitest';
import { drainOutcomesOf, endedTwice, formatDrainTable } from '../../../tools/endurance/busy-pods.ts';

const lines = [
  'began w/1 a 1000',
  'ended w/1 a 9000',
  'began w/2 a 2000',
  'ended w/2 a 5500',
  'began w/3 b 2000',
  'began w/3 c 30000',
  'ended w/3 c 31000',
  'began w/4 d 1000',
  'ended w/4 d 5900',
];
const asked = (name: string, why = 'drained'): { name: string; atMs: number; why: string } => ({
  name,
  atMs: 5_000,
  why,
});

test("the endurance test's report counts the pods that were removed while running tasks, and how many of them finished their tasks", () => {
  const gone = drainOutcomesOf(lines, [asked('a'), asked('b'), asked('a', 'preempted')]);
  expect(Object.fromEntries(gone)).toEqual({
    drained: { finished: 1, handedBack: 1 },
    preempted: { finished: 1, handedBack: 0 },
  });
  expect(formatDrainTable(gone).at(-1)).toMatch(/^all +3 +2 +1$/);
});

test("the endurance test's report does not count a removed pod as busy if its last task may have ended before the removal", () => {
  expect(drainOutcomesOf(lines, [asked('d'), asked('unknown')]).size).toBe(0);
});

test("the endurance test's report names the tasks that ran to completion twice", () => {
  expect(endedTwice(lines)).toEqual([]);
  expect(endedTwice([...lines, 'ended w/3 d 32000'])).toEqual(['w/3 ended in c and in d']);
});
