// Groups the failed attempts of a task by error type and pattern, as an error tracker does, with counts, examples and a
// traceback for each group. The groups are stored in Redis, and the data API serves them as TaskFailures.
import { catchAllPatternOf, errorPatternOf, typeOfError } from '../error-pattern.ts';
import { bucketResolutions, attemptRetention, bucketStartOf } from './retention-limits.ts';
import { attemptName, latestAttemptsOf, packAttempts, unpackAttempts, type EndedAttempt } from './recorded-attempt.ts';
import { countedOutcomeOf } from './tally.ts';

/** The attempts of one task that ended with the same kind of error. */
export interface FailureGroup {
  readonly task: string;
  readonly type: string;
  /** The error without the parts that vary. */
  readonly pattern: string;
  /** The exact error as long as all attempts had the same one, otherwise the pattern. */
  error: string;
  count: number;
  retried: number;
  firstAtMs: number;
  lastAtMs: number;
  readonly firstImage: string;
  /**
   * Counts per minute for the last hour, and per hour for the whole retention time. Keyed by the start of the time
   * bucket.
   */
  byMinute: Record<string, number>;
  byHour: Record<string, number>;
  /** The latest attempts, encoded by `packAttempts`. */
  examples: string;
  traceback?: { readonly id: string; readonly text: string };
}

const [{ stepMs: minuteMs }, { stepMs: hourMs }] = bucketResolutions;

export function isFailure({ state }: EndedAttempt): boolean {
  return state !== 'Succeeded' && countedOutcomeOf(state) !== 'other';
}

/** The class of the exception, and the error without the parts that vary. */
export function kindOfError({ error = '', state }: EndedAttempt): Pick<FailureGroup, 'type' | 'pattern'> {
  return { type: state === 'Rejected' ? 'Reject' : typeOfError(error), pattern: errorPatternOf(error) };
}

/** Finds the existing group to which an attempt belongs. */
export function failureGroupOf(groups: readonly FailureGroup[], attempt: EndedAttempt): FailureGroup | undefined {
  const { type, pattern } = kindOfError(attempt);
  const ofType = groups.filter((group) => group.task === attempt.task && group.type === type);
  return (
    ofType.find((group) => group.pattern === pattern) ??
    ofType.find((group) => group.pattern === catchAllPatternOf(type))
  );
}

/** Filters out the groups whose last failure is older than the retention time. */
export function recentFailureGroups(groups: readonly FailureGroup[], nowMs: number): FailureGroup[] {
  return groups.filter(({ lastAtMs }) => lastAtMs > nowMs - attemptRetention.ageMs);
}

/**
 * Adds failures to the groups of a task, and drops the least recently seen groups beyond the limit. Mutates the groups
 * of `before`.
 */
export function withFailures(
  before: readonly FailureGroup[],
  failures: readonly EndedAttempt[],
  { tracebacks, nowMs }: { readonly tracebacks: ReadonlyMap<string, string>; readonly nowMs: number },
): readonly FailureGroup[] {
  const groups = recentFailureGroups(before, nowMs);
  const members = Map.groupBy(failures, (attempt) => failureGroupOf(groups, attempt) ?? createGroup(groups, attempt));
  for (const [group, attempts] of members) {
    for (const attempt of attempts) countFailure(group, attempt, tracebacks.get(attemptName(attempt)));
    group.examples = packAttempts(
      latestAttemptsOf([...unpackAttempts(group.examples), ...attempts], attemptRetention.examples),
    );
    group.byMinute = bucketsFrom(group.byMinute, nowMs - hourMs - minuteMs);
    group.byHour = bucketsFrom(group.byHour, nowMs - attemptRetention.ageMs - hourMs);
  }
  return groups.sort((one, other) => other.lastAtMs - one.lastAtMs).slice(0, attemptRetention.failureGroups);
}

/** Counts the failures of a group, starting with the time bucket that contains `sinceMs`. */
export function countFailuresSince({ byMinute, byHour }: FailureGroup, sinceMs: number, nowMs: number): number {
  const [counts, stepMs] = nowMs - sinceMs <= hourMs ? [byMinute, minuteMs] : [byHour, hourMs];
  return Object.values(bucketsFrom(counts, bucketStartOf(sinceMs, stepMs))).reduce((sum, count) => sum + count, 0);
}

function createGroup(groups: FailureGroup[], attempt: EndedAttempt): FailureGroup {
  const { task, error = '', endedAtMs, at } = attempt;
  const { type, pattern } = kindOfError(attempt);
  const isFull =
    groups.filter((each) => each.task === task && each.type === type).length >= attemptRetention.groupsOfType;
  const group: FailureGroup = {
    task,
    type,
    pattern: isFull ? catchAllPatternOf(type) : pattern,
    error,
    count: 0,
    retried: 0,
    firstImage: at.image,
    firstAtMs: endedAtMs,
    lastAtMs: endedAtMs,
    byMinute: {},
    byHour: {},
    examples: '',
  };
  groups.push(group);
  return group;
}

function countFailure(group: FailureGroup, attempt: EndedAttempt, traceback: string | undefined): void {
  const { id, error = '', state, endedAtMs } = attempt;
  if (error !== group.error) group.error = group.pattern;
  group.count += 1;
  if (state === 'Retried') group.retried += 1;
  group.firstAtMs = Math.min(group.firstAtMs, endedAtMs);
  group.lastAtMs = Math.max(group.lastAtMs, endedAtMs);
  const [minute, hour] = [bucketStartOf(endedAtMs, minuteMs), bucketStartOf(endedAtMs, hourMs)];
  group.byMinute[minute] = (group.byMinute[minute] ?? 0) + 1;
  group.byHour[hour] = (group.byHour[hour] ?? 0) + 1;
  if (traceback !== undefined) group.traceback = { id, text: traceback };
}

function bucketsFrom(counts: Readonly<Record<string, number>>, fromMs: number): Record<string, number> {
  return Object.fromEntries(Object.entries(counts).filter(([startMs]) => Number(startMs) >= fromMs));
}
