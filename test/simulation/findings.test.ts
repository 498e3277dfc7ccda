import { expect, test } from 'vitest';
import { Findings } from '../../tools/simulation/oracle/findings.ts';
import { minCheckedPercent, invariantNames } from '../../tools/simulation/oracle/invariants.ts';
import { emptyTally } from '../../tools/simulation/runner/tally.ts';
import { findUndercheckedInvariants } from '../../tools/simulation/runner/strictness.ts';

const why = (): string => 'it is late';

test('a broken invariant is a violation unless an allowance applies', () => {
  expect(() => new Findings().assert('P32', false, why, { QueueFull: false })).toThrow('P32: it is late');
});

test('an allowance is counted only when it is needed, and an invariant under an allowance does not count as checked', () => {
  const findings = new Findings();
  findings.assert('P32', true, why, { QueueFull: true });
  findings.assert('P32', false, why, { Suspended: false, MaxParallel: true, QueueFull: true });
  expect([...findings.uses]).toEqual([['MaxParallel', 1]]);
  expect([...findings.checked]).toEqual([]);
  findings.assert('P32', true, why, { QueueFull: false });
  expect([...findings.checked]).toEqual(['P32']);
});

test('no allowance excuses a checker that throws an error', () => {
  const judge = (): void => {
    throw new TypeError('no such step');
  };
  expect(() => new Findings().assertWith('P4', judge, { EarlierValues: true })).toThrow(TypeError);
});

test.each(invariantNames)('%s is reported when it is checked in fewer worlds than its recorded share', (promise) => {
  const seeds = 10_000;
  const checked = Object.fromEntries(invariantNames.map((each) => [each, seeds]));
  checked[promise] = Math.floor((seeds * minCheckedPercent[promise]) / 200);
  expect(findUndercheckedInvariants({ ...emptyTally(), seeds, checked })).toEqual([
    expect.stringMatching(`^${promise} `),
  ]);
});
