// Sums up the results of many simulation seeds: the faults that occurred, the coverage, the invariants that were
// checked, the allowances that were used, and the failures.
import { kindOf } from '../kernel/faults.ts';
import type { SeedResult } from './run-seed.ts';

export interface Tally {
  seeds: number;
  eventCount: number;
  virtualMs: number;
  /** How often each kind of fault occurred. */
  readonly faults: Record<string, number>;
  /** How often each pair of state and event occurred. */
  readonly coverage: Record<string, number>;
  /** By invariant: the number of worlds in which it was checked. */
  readonly checked: Record<string, number>;
  /** By allowance: how often it was used. `excused` has the number of worlds in which it was. */
  readonly uses: Record<string, number>;
  readonly excused: Record<string, number>;
  readonly failures: { readonly seed: number; readonly violation: string; readonly faults: readonly string[] }[];
}

export function emptyTally(): Tally {
  return {
    seeds: 0,
    eventCount: 0,
    virtualMs: 0,
    faults: {},
    coverage: {},
    checked: {},
    uses: {},
    excused: {},
    failures: [],
  };
}

export function addToTally(tally: Tally, result: SeedResult): void {
  tally.seeds += 1;
  tally.eventCount += result.eventCount;
  tally.virtualMs += result.endedAtMs;
  for (const { key } of result.struck) add(tally.faults, kindOf(key), 1);
  for (const [pair, times] of result.coverage) add(tally.coverage, pair, times);
  for (const invariant of result.findings.checked) add(tally.checked, invariant, 1);
  for (const [name, times] of result.findings.uses) {
    add(tally.uses, name, times);
    add(tally.excused, name, 1);
  }
  if (result.violation !== undefined) {
    const faults = result.struck.map(({ key }) => key);
    tally.failures.push({ seed: result.seed, violation: result.violation, faults });
  }
}

export function mergeTallies(into: Tally, other: Tally): void {
  into.seeds += other.seeds;
  into.eventCount += other.eventCount;
  into.virtualMs += other.virtualMs;
  for (const counts of ['faults', 'coverage', 'checked', 'uses', 'excused'] as const) {
    for (const [name, times] of Object.entries(other[counts])) add(into[counts], name, times);
  }
  into.failures.push(...other.failures);
}

function add(counts: Record<string, number>, name: string, times: number): void {
  counts[name] = (counts[name] ?? 0) + times;
}
