// Reduces ended attempts to successes and failures, and tests whether a number of failures can be chance.
import type { EndedAttempt } from '#core/tasks/attempts/aggregate/recorded-attempt.ts';
import { countedOutcomeOf } from '#core/tasks/attempts/aggregate/tally.ts';
import { errorPatternOf, typeOfError } from '#core/tasks/attempts/error-pattern.ts';
import { isNetworkError } from '#core/tasks/attempts/network-error.ts';
import { deathErrorTypes, isMemoryDeath } from '../death-cause.ts';
import { failureLimits, type OutcomeCounts } from '#core/resources/worker-pool/release-health.ts';

export interface TaskOutcome {
  readonly task: string;
  readonly release: string;
  readonly beganAtMs: number;
  readonly endedAtMs: number;
  /** Undefined for a success. */
  readonly errorType: string | undefined;
  /** Equal for errors that may have one cause: all network errors, those of one class, or generic ones with one pattern. */
  readonly errorKind: string | undefined;
  /** Whether the error says that code is missing, which neither an input nor an outage explains. */
  readonly isMissingCode: boolean;
}

const missingCodePatterns = [
  /^<?(ModuleNotFoundError|ImportError|NameError|ReferenceError|NotRegistered)\b/,
  /Cannot find (module|package) |No such built-in module|does not provide an export named|is not defined by "exports"/,
  /cannot open shared object file|module \S+ has no attribute/,
];

const genericErrors: ReadonlySet<string> = new Set(['Error', 'Exception']);
const successStates: ReadonlySet<string> = new Set(['Succeeded', 'Replaced', 'Ignored']);
const success = { errorType: undefined, errorKind: undefined, isMissingCode: false };
export const memoryError = 'OutOfMemory';
export const networkErrorKind = '(network)';

/** A retry or a lost attempt counts only if code or memory was lacking, because polling and spot nodes cause them too. */
export function isFailure({ state, error = '' }: EndedAttempt): boolean {
  if (state !== 'Retried' && state !== 'Lost') return countedOutcomeOf(state) === 'failed';
  return isOutOfMemory(error) || (isMissingCode(error) && typeOfError(error) !== 'NotRegistered');
}

function isMissingCode(error: string): boolean {
  return missingCodePatterns.some((pattern) => pattern.test(error));
}

function isOutOfMemory(error: string): boolean {
  return deathErrorTypes.has(typeOfError(error)) && isMemoryDeath(error);
}

/** Leaves out attempts that say nothing about the code. */
export function outcomesOf(task: string, attempts: readonly EndedAttempt[], nowMs: number): readonly TaskOutcome[] {
  const name = statusTextOf(task);
  const killedPods = new Set<string>();
  return attempts.flatMap((attempt) => {
    const { state, at, beganAtMs, endedAtMs } = attempt;
    const end = successStates.has(state) ? success : isFailure(attempt) && failureOf(attempt);
    // One death ends all attempts of its pod, but a single input may have caused it.
    if (!end || (end.errorType === memoryError && killedPods.has(at.pod))) return [];
    if (end.errorType === memoryError) killedPods.add(at.pod);
    return { task: name, release: at.release ?? '', beganAtMs, endedAtMs: Math.min(endedAtMs, nowMs), ...end };
  });
}

function failureOf({ error = '', hasNetworkCause }: EndedAttempt) {
  const errorType = isOutOfMemory(error) ? memoryError : statusTextOf(typeOfError(error));
  const ofNetwork = hasNetworkCause === true || isNetworkError(error);
  const errorKind = ofNetwork ? networkErrorKind : genericErrors.has(errorType) ? errorPatternOf(error) : errorType;
  return { errorType, errorKind, isMissingCode: isMissingCode(error) };
}

export function statusTextOf(text: string): string {
  return text.slice(0, failureLimits.characters).toWellFormed();
}

/** A task works once its successes lead by four, or number ten: an outage may have added more failures since. */
export function isWorking({ failed, total }: OutcomeCounts): boolean {
  return total - 2 * failed >= 4 || total - failed >= 10;
}

/** Fewer attempts with the same outcome may be chance. */
export const minAttempts = 3;
/** A verdict needs this many failures. */
export const minFailures = 5;
/** An undo needs this many for each sign of an outage: the task has also succeeded, or it has a network error. */
export const failuresPerDoubt = 15;
const maxChance = 1e-4;
/** Even a task that has never failed is assumed to fail this often. */
const minUsualRate = 0.05;

/** Whether at least `minShare` of the attempts failed, and the record `before` makes that unlikely (Chernoff bound). */
export function failsMoreThan(before: OutcomeCounts, { failed, total }: OutcomeCounts, minShare: number): boolean {
  const usual = Math.max(minUsualRate, (before.failed + 0.5) / (before.total + 1));
  const share = failed / total;
  const chance = ((usual / share) ** share * ((1 - usual) / (1 - share)) ** (1 - share)) ** total;
  return failed >= minFailures && share >= Math.max(minShare, usual) && chance < maxChance;
}
