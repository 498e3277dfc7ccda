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

test('the endurance report counts the pods that were removed while they ran tasks, and those that finished them', () => {
  const gone = drainOutcomesOf(lines, [asked('a'), asked('b'), asked('a', 'preempted')]);
  expect(Object.fromEntries(gone)).toEqual({
    drained: { finished: 1, handedBack: 1 },
    preempted: { finished: 1, handedBack: 0 },
  });
  expect(formatDrainTable(gone).at(-1)).toMatch(/^all +3 +2 +1$/);
});

test('the endurance report does not count a pod as busy if its last task may have ended before its removal', () => {
  expect(drainOutcomesOf(lines, [asked('d'), asked('unknown')]).size).toBe(0);
});

test('the endurance report names the tasks that ended twice', () => {
  expect(endedTwice(lines)).toEqual([]);
  expect(endedTwice([...lines, 'ended w/3 d 32000'])).toEqual(['w/3 ended in c and in d']);
});
