import { expect, test } from 'vitest';
import { owningMap, stepMemberOfSlot, slotIndexWithin } from '#core/runs/workflow/state/expanded-map.ts';

/** A plan of 12 steps: a map at 2 whose `each` has three steps, one at 7 whose `each` is a task. */
const maps = new Map([
  [7, { base: 12, count: 4, width: 1 }],
  [2, { base: 16, count: 5, width: 3 }],
]);

test.each([
  { step: 0, member: 0, at: 0 },
  { step: 2, member: 0, at: 2 },
  { step: 3, member: 0, at: 16 },
  { step: 5, member: 0, at: 18 },
  { step: 3, member: 1, at: 19 },
  { step: 5, member: 4, at: 30 },
  { step: 6, member: 0, at: 6 },
  { step: 7, member: 0, at: 7 },
  { step: 8, member: 0, at: 12 },
  { step: 8, member: 3, at: 15 },
  { step: 9, member: 0, at: 9 },
  { step: 11, member: 0, at: 11 },
])(
  'the state of step $step for item $member of a `map` is stored at index $at, and that index maps back to the step and item',
  ({ step, member, at }) => {
    expect(slotIndexWithin(owningMap(maps, step), { step, member })).toBe(at);
    expect(stepMemberOfSlot(maps, at)).toEqual({ step, member });
  },
);

test('looking up which `map` item a stored task state belongs to finds no item for the map itself or for steps outside it', () => {
  expect([2, 6, 7, 9].map((step) => owningMap(maps, step))).toEqual([undefined, undefined, undefined, undefined]);
  expect(owningMap(maps, 5)?.map).toBe(2);
  const empty = new Map([[2, { base: 12, count: 0, width: 3 }]]);
  expect(stepMemberOfSlot(empty, 12)).toEqual({ step: 12, member: 0 });
});
