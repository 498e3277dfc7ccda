// Reports how strict the simulation's checkers were over many seeds: in what percentage of the worlds each invariant
// was checked, and how often each allowance was used.
import { allowanceNames } from '../oracle/allowances.ts';
import { minCheckedPercent, invariantNames, type InvariantName } from '../oracle/invariants.ts';
import type { Tally } from './tally.ts';

/** The two tables, as `npm run simulate` prints them. */
export function formatStrictness(tally: Tally): string {
  const { uses, excused } = tally;
  const column = (count = 0): string => String(count).padStart(9);
  return [
    'promises, and the share of worlds in which they were checked',
    ...invariantNames.map((invariant) => `  ${formatCheckedPercent(tally, invariant)}`),
    '',
    'allowances: uses, and worlds with a use',
    ...allowanceNames.map((name) => `  ${column(uses[name])}${column(excused[name])}  ${name}`),
  ].join('\n');
}

/** One line for each invariant that was checked in fewer worlds than its minimum. */
export function findUndercheckedInvariants(tally: Tally): readonly string[] {
  return invariantNames
    .filter((invariant) => checkedPercentOf(tally, invariant) < minCheckedPercent[invariant])
    .map((invariant) => formatCheckedPercent(tally, invariant));
}

function checkedPercentOf({ checked, seeds }: Tally, invariant: InvariantName): number {
  return (100 * (checked[invariant] ?? 0)) / Math.max(1, seeds);
}

function formatCheckedPercent(tally: Tally, invariant: InvariantName): string {
  return `${invariant.padEnd(3)} ${checkedPercentOf(tally, invariant).toFixed(2).padStart(6)} %, at least ${minCheckedPercent[invariant]} %`;
}
