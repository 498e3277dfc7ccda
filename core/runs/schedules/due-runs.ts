// Finds the scheduled times of a CronWorkflow that are due, and applies `jitter`, `missed` and `startingDeadline` to
// decide which of them still get a run and which are skipped.
import { hashFraction } from '#core/base/hash-fraction.ts';
import { parseDurationMs } from '#core/base/duration.ts';
import { msOf } from '#core/base/iso-date.ts';
import type { CronWorkflow } from '#core/resources/schedules/cron-workflow.ts';
import type { CronWorkflowStatus } from '#core/resources/schedules/cron-workflow-status.ts';
import { scheduleLimits } from '#core/resources/schedules/schedule-limits.ts';
import { timesPerPass, withSkipped } from './skips.ts';
import { utcText } from './time-text.ts';
import { timesIn, type Timetable } from './timetable.ts';

/** With `missed: None`, a run that is later than this is missed. */
const missedAfterMs = 60_000;
/** Within this time, a run that may overlap is not skipped in favour of a later one. A change of leader takes less. */
const graceMs = 10_000;

export interface DueFacts {
  readonly schedule: CronWorkflow;
  readonly timetable: Timetable;
  readonly nowMs: number;
}

export interface DueRuns {
  /** The status, with the dropped times counted as skipped. */
  readonly status: CronWorkflowStatus;
  /** The earliest time that is due and should still run. */
  readonly firstMs: number | undefined;
  /** When the next time that is not due yet becomes due. */
  readonly nextDueMs: number | undefined;
  /** When `firstMs` will be too late. */
  readonly expiresMs: number;
  /** Whether more times remain to be skipped in another pass. */
  readonly hasMore: boolean;
}

/**
 * Returns when a scheduled time is due, including its jitter. The jitter is the same for every operator, and ends
 * before the next time so that runs keep their order.
 */
export function dueAtMs(timeMs: number, { schedule, timetable }: Omit<DueFacts, 'nowMs'>): number {
  const jitterMs = parseDurationMs(schedule.spec.jitter ?? '') ?? 0;
  if (jitterMs === 0) return timeMs;
  const maxJitterMs = Math.min(jitterMs, (timetable.after(timeMs) ?? Infinity) - timeMs);
  return timeMs + Math.floor((hashFraction(`${timeMs} ${schedule.metadata.uid}`) * maxJitterMs) / 1_000) * 1_000;
}

/** Applies `missed` and `startingDeadline` to the times after the cursor that are due. */
export function findDueRuns(status: CronWorkflowStatus, facts: DueFacts): DueRuns {
  const { timetable, nowMs } = facts;
  const afterMs = msOf(status.cursor ?? '');
  const passed = timesIn(timetable, { afterMs, throughMs: nowMs, maxCount: timesPerPass });
  const hasMore = passed.length === timesPerPass;
  const due = passed.filter((timeMs, at) => at < passed.length - 1 || dueAtMs(timeMs, facts) <= nowMs);
  const wanted = hasMore ? due.slice(-scheduleLimits.madeUp) : notSuperseded(due, facts);
  const updated = withMissed(status, due.slice(0, due.length - wanted.length), nowMs);
  if (hasMore) return { status: updated, firstMs: undefined, nextDueMs: undefined, expiresMs: Infinity, hasMore };
  const nextMs = timetable.after(due.at(-1) ?? afterMs);
  return { ...withoutLate(updated, wanted, facts), nextDueMs: nextMs && dueAtMs(nextMs, facts), hasMore };
}

function notSuperseded(due: readonly number[], facts: DueFacts): readonly number[] {
  const { missed, overlap = 'Allow' } = facts.schedule.spec;
  const latest = due.slice(-scheduleLimits.madeUp);
  if (missed === 'All') return latest;
  const isFresh = (timeMs: number): boolean => overlap === 'Allow' && facts.nowMs - dueAtMs(timeMs, facts) <= graceMs;
  return latest.filter((timeMs, at) => at === latest.length - 1 || isFresh(timeMs));
}

/** Counts times as missed. A run that was waiting is skipped with the reason for which it waited. */
function withMissed(status: CronWorkflowStatus, times: readonly number[], nowMs: number): CronWorkflowStatus {
  const { waiting } = status;
  const waited = waiting !== undefined && msOf(waiting.time) === times[0] ? 1 : 0;
  const updated = withSkipped(status, times.slice(0, waited), { reason: waiting?.reason ?? '', nowMs });
  return withSkipped(updated, times.slice(waited), { reason: 'Missed', nowMs });
}

function withoutLate(status: CronWorkflowStatus, times: readonly number[], facts: DueFacts) {
  const { nowMs, schedule } = facts;
  const deadlineMs = parseDurationMs(schedule.spec.startingDeadline ?? '') ?? Infinity;
  // A run that waits for its predecessor was not missed.
  const isMissable = (timeMs: number): boolean =>
    schedule.spec.missed === 'None' &&
    !(status.waiting?.reason === 'Overlap' && status.waiting.time === utcText(timeMs));
  let updated = status;
  for (const timeMs of times) {
    const allowedMs = Math.min(deadlineMs, isMissable(timeMs) ? missedAfterMs : Infinity);
    const expiresMs = dueAtMs(timeMs, facts) + allowedMs + 1;
    if (nowMs < expiresMs) return { status: updated, firstMs: timeMs, expiresMs };
    updated =
      allowedMs === deadlineMs
        ? withSkipped(updated, [timeMs], { reason: 'TooLate', nowMs })
        : withMissed(updated, [timeMs], nowMs);
  }
  return { status: updated, firstMs: undefined, expiresMs: Infinity };
}
