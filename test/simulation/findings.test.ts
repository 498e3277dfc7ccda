import { expect, test } from 'vitest';
import { Findings } from '../../tools/simulation/oracle/findings.ts';
import { minCheckedPercent, invariantNames } from '../../tools/simulation/oracle/invariants.ts';
import { emptyTally } from '../../tools/simulation/runner/tally.ts';
import { findUndercheckedInvariants } from '../../tools/simulation/runner/strictness.ts';

const why = (): string => 'it is late';

test('the simulation reports a broken invariant as a violation unless a documented exception applies', () => {
  expect(() => new Findings().assert('P32', false, why, { QueueFull: false })).toThrow('P32: it is late');
});

test("the simulation's coverage report counts an invariant as tested only when no documented exception to that invariant could have applied", () => {
  const findings = new Findings();
  findings.assert('P32', true, why, { QueueFull: true });
  findings.assert('P32', false, why, { Suspended: false, MaxParallel: true, QueueFull: true });
  expect([...findings.uses]).toEqual([['MaxParallel', 1]]);
  expect([...findings.checked]).toEqual([]);
  findings.assert('P32', true, why, { QueueFull: false });
  expect([...findings.checked]).toEqual(['P32']);
});

test("an error thrown by the simulation's own checking code is never excused by a documented exception to an invariant", () => {
  const judge = (): void => {
    throw new TypeError('no such step');
  };
  expect(() => new Findings().assertWith('P4', judge, { EarlierValues: true })).toThrow(TypeError);
});

test.each(invariantNames)(
  "the simulation's coverage report flags invariant %s when too small a share of the seeds checks it",
  (promise) => {
    const seeds = 10_000;
    const checked = Object.fromEntries(invariantNames.map((each) => [each, seeds]));
    checked[promise] = Math.floor((seeds * minCheckedPercent[promise]) / 200);
    expect(findUndercheckedInvariants({ ...emptyTally(), seeds, checked })).toEqual([
      expect.stringMatching(`^${promise} `),
    ]);
  },
);
