// Reports how strict the simulation's checkers were over many seeds: in what percentage of the worlds each invariant
// was checked, and how often each allowance was used.
import { allowanceNames } from './oracle/allowances.ts';
import { minCheckedPercent, promiseNames, type PromiseName } from './oracle/promises.ts';
import type { Tally } from './report.ts';

/** The two tables, as `npm run simulate` prints them. */
export function strictnessText(tally: Tally): string {
  const { uses, excused } = tally;
  const column = (count = 0): string => String(count).padStart(9);
  return [
    'promises, and the share of worlds in which they were checked',
    ...promiseNames.map((promise) => `  ${formatCheckedPercent(tally, promise)}`),
    '',
    'allowances: uses, and worlds with a use',
    ...allowanceNames.map((name) => `  ${column(uses[name])}${column(excused[name])}  ${name}`),
  ].join('\n');
}

/** One line for each invariant that was checked in fewer worlds than its minimum. */
export function tooSeldomChecked(tally: Tally): readonly string[] {
  return promiseNames
    .filter((promise) => checkedPercentOf(tally, promise) < minCheckedPercent[promise])
    .map((promise) => formatCheckedPercent(tally, promise));
}

function checkedPercentOf({ checked, seeds }: Tally, promise: PromiseName): number {
  return (100 * (checked[promise] ?? 0)) / Math.max(1, seeds);
}

function formatCheckedPercent(tally: Tally, promise: PromiseName): string {
  return `${promise.padEnd(3)} ${checkedPercentOf(tally, promise).toFixed(2).padStart(6)} %, at least ${minCheckedPercent[promise]} %`;
}
