// Groups the failed attempts of a task by error type and pattern, as an error tracker does, with counts, examples and a
// traceback for each group. The groups are stored in Redis, and the data API serves them as TaskFailures.
import { hashFraction } from '#core/base/hash-fraction.ts';
import { decodeTaskId } from '#core/base/task-id.ts';
import { catchAllPatternOf, errorPatternOf, typeOfError } from '../error-pattern.ts';
import { bucketResolutions, attemptRetention, bucketStartOf } from './retention-limits.ts';
import { attemptName, latestAttemptsOf, packAttempts, unpackAttempts, type EndedAttempt } from './recorded-attempt.ts';
import { countedOutcomeOf } from './tally.ts';

/**
 * Counts per minute for the last hour, and per hour for the whole retention time. Keyed by the start of the time
 * bucket.
 */
interface Counts {
  byMinute: Record<string, number>;
  byHour: Record<string, number>;
}

/** The attempts of one task that ended with the same kind of error. */
export interface FailureGroup extends Counts {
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
  /** Those of the attempts that were retried or lost, and so are not the outcome of their task. */
  notFinal?: Counts;
  /** The latest tasks that failed for good, oldest first, each as the hash of its id and the time of its failure. */
  failedIds?: [hash: number, atMs: number][];
  /** The latest attempts, encoded by `packAttempts`. */
  examples: string;
  traceback?: { readonly id: string; readonly text: string };
}

const [{ stepMs: minuteMs }, { stepMs: hourMs }] = bucketResolutions;

export function isFailure({ state }: EndedAttempt): boolean {
  return state !== 'Succeeded' && countedOutcomeOf(state) !== 'other';
}

/** Whether the attempt shows that the engine has retried a step. Only one attempt shows that for each retry. */
export function isRetryOfStep({ id, stepId = id, retries, state }: EndedAttempt): boolean {
  return (decodeTaskId(stepId)?.attempt ?? 0) > 0 && retries === 0 && !['Lost', 'Requeued'].includes(state);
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
 * Adds the failures among `ended` to the groups of a task, and drops the least recently seen groups beyond the limit.
 * Mutates the groups of `before`.
 */
export function withFailures(
  before: readonly FailureGroup[],
  ended: readonly EndedAttempt[],
  { tracebacks, nowMs }: { readonly tracebacks: ReadonlyMap<string, string>; readonly nowMs: number },
): readonly FailureGroup[] {
  const groups = recentFailureGroups(before, nowMs);
  const failures = ended.filter(isFailure);
  const members = Map.groupBy(failures, (attempt) => failureGroupOf(groups, attempt) ?? createGroup(groups, attempt));
  for (const [group, attempts] of members) {
    for (const attempt of attempts) countFailure(group, attempt, tracebacks.get(attemptName(attempt)));
    for (const attempt of attempts.slice(-attemptRetention.failedIds)) countResend(groups, group, attempt);
    group.examples = packAttempts(
      latestAttemptsOf([...unpackAttempts(group.examples), ...attempts], attemptRetention.examples),
    );
    for (const counts of [group, group.notFinal ?? group]) {
      counts.byMinute = bucketsFrom(counts.byMinute, nowMs - hourMs - minuteMs);
      counts.byHour = bucketsFrom(counts.byHour, nowMs - attemptRetention.ageMs - hourMs);
    }
  }
  groups.sort((one, other) => other.lastAtMs - one.lastAtMs);
  for (const retry of latestAttemptsOf(ended.filter(isRetryOfStep), Infinity).toReversed()) countRetry(groups, retry);
  return groups.slice(0, attemptRetention.failureGroups);
}

/**
 * A worker cannot know whether the engine will retry a failure, so only the next attempt shows that. It has another
 * id, so the retried failure is taken to be the latest before it that counts as final, preferably with the same error.
 */
function countRetry(groups: readonly FailureGroup[], retry: EndedAttempt): void {
  const same = isFailure(retry) ? failureGroupOf(groups, retry) : undefined;
  for (const group of same === undefined ? groups : [same, ...groups]) {
    const minutes = Object.entries(group.byMinute).flatMap(([startMs, count]) => {
      const isOwn = group === same && retry.state === 'Failed' && +startMs === bucketStartOf(retry.endedAtMs, minuteMs);
      return +startMs <= retry.beganAtMs && count - Number(isOwn) > (group.notFinal?.byMinute[startMs] ?? 0)
        ? +startMs
        : [];
    });
    if (minutes.length === 0) continue;
    countRetried(group, Math.max(...minutes));
    return;
  }
}

function countRetried(group: FailureGroup, failedAtMs: number): void {
  group.retried += 1;
  countAt((group.notFinal ??= { byMinute: {}, byHour: {} }), failedAtMs);
}

/** A dead letter that is sent again keeps its id. If it fails again, its earlier failure no longer counts as final. */
function countResend(groups: readonly FailureGroup[], own: FailureGroup, attempt: EndedAttempt): void {
  if (countedOutcomeOf(attempt.state) !== 'failed' || decodeTaskId(attempt.stepId ?? attempt.id) !== undefined) return;
  const hash = hashFraction(`${attempt.queue} ${attempt.id}`) * 2 ** 32;
  for (const group of groups) {
    const { failedIds = [] } = group;
    const earlier = failedIds.find(([each]) => each === hash);
    if (earlier === undefined) continue;
    failedIds.splice(failedIds.indexOf(earlier), 1);
    countRetried(group, earlier[1]);
  }
  if ((own.failedIds ??= []).push([hash, attempt.endedAtMs]) > attemptRetention.failedIds) own.failedIds.shift();
}

/** Counts the failures of a group, starting with the time bucket that contains `sinceMs`. */
export function countFailuresSince({ byMinute, byHour }: Counts, sinceMs: number, nowMs: number): number {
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
  countAt(group, endedAtMs);
  if (countedOutcomeOf(state) !== 'failed') countAt((group.notFinal ??= { byMinute: {}, byHour: {} }), endedAtMs);
  if (traceback !== undefined) group.traceback = { id, text: traceback };
}

function countAt({ byMinute, byHour }: Counts, atMs: number): void {
  const minute = bucketStartOf(atMs, minuteMs);
  const hour = bucketStartOf(atMs, hourMs);
  byMinute[minute] = (byMinute[minute] ?? 0) + 1;
  byHour[hour] = (byHour[hour] ?? 0) + 1;
}

function bucketsFrom(counts: Readonly<Record<string, number>>, fromMs: number): Record<string, number> {
  return Object.fromEntries(Object.entries(counts).filter(([startMs]) => Number(startMs) >= fromMs));
}
