// Tracks the tasks that one entry of a Celery beat schedule has sent, and counts how many failed in a row, for the
// status of the WorkerPool. Their outcomes are found by task id among the recorded attempts.
import { parseDurationMs } from '#core/base/duration.ts';
import { msOf } from '#core/base/iso-date.ts';
import { sanitizeBeatText, type BeatEntry, type BeatFailing } from '#core/resources/worker-pool/beat-status.ts';
import { isFailure, kindOfError } from './aggregate/failure-groups.ts';
import { attemptRetention } from './aggregate/retention-limits.ts';
import { hasExpired, latestAttemptsOf, type EndedAttempt } from './aggregate/recorded-attempt.ts';

/** A task that a beat entry has sent, and whose outcome is not known yet. */
export interface PendingBeatRun {
  readonly id: string;
  readonly sentAtMs: number;
}

/** The tracked runs of one beat entry. Only their ids distinguish them from other calls of the same task. */
export interface BeatEntryRuns {
  readonly task: string;
  readonly lastId: string | undefined;
  /** Oldest first. */
  readonly open: readonly PendingBeatRun[];
  readonly failing: BeatFailing | undefined;
  readonly expired?: BeatEntry['expired'];
}

/** The recorded attempts in which the outcomes of an entry's runs are searched for. */
export interface KnownBeatAttempts {
  /** The latest attempts of the entry's task, whoever sent them. */
  readonly latest: readonly EndedAttempt[];
  /** Additional attempts that did not succeed. */
  readonly others: readonly EndedAttempt[];
}

/** When runs pile up, only this many of the oldest and this many of the newest are tracked. */
const maxPendingRuns = 10;
/**
 * A run counts as old after this time, or once a later run was sent. An old run whose success may have been missed is
 * assumed to have succeeded.
 */
const oldAfterMs = 3_600_000;
/** Allows for times in whole seconds, the interval between readings, and two clocks. */
const deletionLagMs = 5_000;

/** Restores the tracking state from the status that an earlier operator wrote. */
export function beatEntryRunsOf({ task, failing, expired }: BeatEntry): BeatEntryRuns {
  return { task, lastId: failing?.taskId, open: [], failing, expired };
}

/** Adds the entry's latest run, if it is new. */
export function withLatestRun(
  before: BeatEntryRuns | undefined,
  { task, lastTaskId: id, lastRunAt = '' }: BeatEntry,
): BeatEntryRuns {
  const runs = before?.task === task ? before : { task, lastId: before?.lastId, open: [], failing: undefined };
  if (id === undefined || id === runs.lastId) return runs;
  const open = [...runs.open, { id, sentAtMs: msOf(lastRunAt) || 0 }];
  return { ...runs, lastId: id, open: open.length > 2 * maxPendingRuns ? open.toSpliced(maxPendingRuns, 1) : open };
}

/** Whether other calls of the task may have evicted this run's attempt from the list of latest attempts. */
export function mayBeEvicted({ id, sentAtMs }: PendingBeatRun, latest: readonly EndedAttempt[]): boolean {
  return (
    latest.length >= attemptRetention.latestAttempts &&
    latest.every((each) => each.id !== id && each.endedAtMs >= sentAtMs)
  );
}

/** Counts the runs that have ended. Runs that were sent before an ended one are no longer tracked. */
export function withEndedRuns(
  runs: BeatEntryRuns,
  { latest, others }: KnownBeatAttempts,
  { nowMs, showsErrors }: { readonly nowMs: number; readonly showsErrors: boolean },
): BeatEntryRuns {
  let { failing, open, expired } = runs;
  const hasSuccesses = latest.some(({ state }) => state === 'Succeeded');
  for (const [at, run] of runs.open.entries()) {
    const isOld = at < runs.open.length - 1 || nowMs - run.sentAtMs > oldAfterMs;
    const end = finalAttemptOf(run, [...others, ...latest], isOld);
    if (end !== undefined) {
      failing = hasFailed(end) ? withFailure(failing, end, showsErrors) : undefined;
      if (hasExpired(end)) expired = withExpiredRun(expired, run);
      open = runs.open.slice(at + 1);
    } else if (isOld && hasSuccesses && mayBeEvicted(run, latest)) failing = undefined;
  }
  return { ...runs, open, failing, expired };
}

/** Counts the runs that expired just when RabbitMQ deleted tasks from their queue. No worker reports those. */
export function withDeletedRuns(
  runs: BeatEntryRuns,
  { expires = '', lastQueue }: BeatEntry,
  deletions: readonly { readonly queue: string; readonly atMs: number }[],
): BeatEntryRuns {
  const afterMs = parseDurationMs(expires) ?? Infinity;
  const deleted = runs.open.filter(({ sentAtMs }) =>
    deletions.some(({ queue, atMs }) => queue === lastQueue && Math.abs(atMs - sentAtMs - afterMs) < deletionLagMs),
  );
  const open = runs.open.filter((run) => !deleted.includes(run));
  return { ...runs, open, expired: deleted.reduce(withExpiredRun, runs.expired) };
}

/** A new operator sees the latest run again. */
function withExpiredRun(before: BeatEntry['expired'], { id }: PendingBeatRun): BeatEntry['expired'] {
  return before?.taskId === id ? before : { runs: (before?.runs ?? 0) + 1, taskId: id };
}

function hasFailed(end: EndedAttempt): boolean {
  return end.state === 'Merged' ? end.error !== undefined : isFailure(end);
}

/**
 * Returns the final attempt of a run, if it has one. A task that was lost with its worker usually runs again, so `Lost`
 * is final only for an old run.
 */
function finalAttemptOf(
  run: PendingBeatRun,
  attempts: readonly EndedAttempt[],
  isOld: boolean,
): EndedAttempt | undefined {
  const [last] = latestAttemptsOf(
    attempts.filter(({ id }) => id === run.id),
    1,
  );
  const runsAgain = last?.state === 'Lost' ? !isOld : last?.state === 'Retried' || last?.state === 'Requeued';
  return runsAgain ? undefined : last;
}

function withFailure(before: BeatFailing | undefined, end: EndedAttempt, showsErrors: boolean): BeatFailing {
  const error = end.error === undefined ? end.state : showsErrors ? end.error : kindOfError(end).type;
  return { runs: (before?.runs ?? 0) + 1, taskId: end.id, error: sanitizeBeatText(error) };
}
