// Reduces ended attempts to successes and failures, and tests whether a number of failures can be chance.
import type { EndedAttempt } from '../attempts/aggregate/recorded-attempt.ts';
import { countedOutcomeOf } from '../attempts/aggregate/tally.ts';
import { errorPatternOf, typeOfError } from '../attempts/error-pattern.ts';
import { failureLimits, type OutcomeCounts } from '../resources/worker-pool/release-health.ts';

export interface TaskOutcome {
  readonly task: string;
  readonly release: string;
  readonly beganAtMs: number;
  readonly endedAtMs: number;
  /** Undefined for a success. */
  readonly errorType: string | undefined;
  /** Equal for errors that may have one cause: the class, or the masked message if the class says nothing. */
  readonly errorKind: string | undefined;
  /** Whether the error says that code is missing, which neither an input nor an outage explains. */
  readonly isMissingCode: boolean;
}

const missingCode =
  /^<?(ModuleNotFoundError|ImportError|NameError|ReferenceError|NotRegistered)\b|Cannot find (module|package) /;

const genericErrors: ReadonlySet<string | undefined> = new Set(['Error', 'Exception']);

/** Leaves out attempts that say nothing about the code: a retry may be polling, and a lost pod a spot node. */
export function outcomesOf(task: string, attempts: readonly EndedAttempt[], nowMs: number): readonly TaskOutcome[] {
  const name = statusTextOf(task);
  return attempts.flatMap(({ state, error = '', at: { release = '' }, beganAtMs, endedAtMs }) => {
    const isFailure = countedOutcomeOf(state) === 'failed';
    if (!isFailure && state !== 'Succeeded' && state !== 'Replaced' && state !== 'Ignored') return [];
    const errorType = isFailure ? statusTextOf(typeOfError(error)) : undefined;
    const errorKind = genericErrors.has(errorType) ? errorPatternOf(error) : errorType;
    const isMissingCode = isFailure && missingCode.test(error);
    return {
      task: name,
      release,
      beganAtMs,
      endedAtMs: Math.min(endedAtMs, nowMs),
      errorType,
      errorKind,
      isMissingCode,
    };
  });
}

export function statusTextOf(text: string): string {
  return text.slice(0, failureLimits.characters).toWellFormed();
}

/** A task works on a release once its successes there outnumber its failures by four. */
export function isWorking({ failed, total }: OutcomeCounts): boolean {
  return total - 2 * failed >= 4;
}

export const minFailures = 5;
const maxChance = 1e-4;
/** Even a task that has never failed is assumed to fail this often. */
const minUsualRate = 0.05;
/** More attempts are scaled down to this many, which keeps the binomial terms within the range of a number. */
const maxSample = 100;

/** Whether at least `minShare` of the attempts failed, and the record `before` makes that unlikely (a binomial test). */
export function failsMoreThan(before: OutcomeCounts, counts: OutcomeCounts, minShare: number): boolean {
  if (counts.failed < Math.max(minFailures, counts.total * minShare)) return false;
  const rate = Math.max(minUsualRate, (before.failed + 0.5) / (before.total + 1));
  const total = Math.min(counts.total, maxSample);
  const failed = Math.floor((counts.failed * total) / counts.total);
  let chance = 0;
  for (let failures = total, term = rate ** total; failures >= failed; failures -= 1) {
    chance += term;
    term *= (failures / (total - failures + 1)) * ((1 - rate) / rate);
  }
  return chance < maxChance;
}
