// The decision of the CronWorkflow controller, as a pure function: which run to start now, which scheduled times to
// skip, which runs to cancel, and when to check again. Every time after `status.cursor` is eventually either started or
// counted as skipped.
import { truncateText } from '#core/base/truncate.ts';
import { defined } from '#core/base/defined.ts';
import { msOf } from '#core/base/iso-date.ts';
import { isSameJson } from '#core/base/same-json.ts';
import type { CachedWorkflow } from '#core/resources/trimmed.ts';
import type { CronWorkflow } from '#core/resources/schedules/cron-workflow.ts';
import type { CronWorkflowStatus } from '#core/resources/schedules/cron-workflow-status.ts';
import { scheduleLimits } from '#core/resources/schedules/schedule-limits.ts';
import type { Timing } from '#core/resources/schedules/timing.ts';
import { summariseProblems } from '#core/resources/validation/spec-problem.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { backfillStep } from './backfill.ts';
import { findDueRuns, type DueRuns } from './due-runs.ts';
import { overlappingRunsOf, withEndedRuns } from './ended-runs.ts';
import { runTimesOf } from './run-times.ts';
import type { ScheduledRunRequest, ScheduleDecision, ScheduleFacts, ScheduleState } from './schedule-decision.ts';
import { withHealth } from './schedule-health.ts';
import { withSkipped, timesPerPass } from './skips.ts';
import { timingText, utcText, zonedText } from './time-text.ts';
import { timingOf, readTimetable, timesIn, type Timetable } from './timetable.ts';

/** A suspended or invalid schedule updates its count of skipped times at most once in this interval. */
const countSkipsIntervalMs = 60_000;

/** Decides what a schedule does now. */
export function decideSchedule(facts: ScheduleFacts): ScheduleDecision {
  return withHealth(decideTimes(facts), facts);
}

function decideTimes(facts: ScheduleFacts): ScheduleDecision {
  const { schedule, reading, nowMs } = facts;
  const { timetable } = reading;
  const known = withEndedRuns(schedule.status ?? firstStatus(facts), facts.runs);
  const off = inactiveStateOf(facts);
  const { status, hasMore } = skipPassedTimes(known, {
    wanted: timetable && { timing: timingOf(schedule.spec), timetable },
    off: [off?.reason, known.state].find((state) => state === 'Suspended' || state === 'Invalid'),
    nowMs,
  });
  if (hasMore) return { status, wakeAtMs: nowMs };
  const { waiting: _, nextRun: __, ...resting } = status;
  if (off === undefined && timetable !== undefined) return decideRuns(status, facts, timetable);
  const wakeAtMs = Math.max(timetable?.after(nowMs) ?? 0, nowMs + countSkipsIntervalMs);
  return { status: resting, ...defined({ state: off }), wakeAtMs };
}

/** A new schedule counts times from its creation, even if no operator was running then. */
function firstStatus({ schedule: { metadata, spec }, reading }: ScheduleFacts): CronWorkflowStatus {
  const timing = reading.timetable && timingOf(spec);
  return { cursor: utcText(msOf(metadata.creationTimestamp)), started: 0, skipped: 0, ...defined({ timing }) };
}

function inactiveStateOf({ schedule, reading: { problems } }: ScheduleFacts): ScheduleState | undefined {
  if (problems.length > 0) return { reason: 'Invalid', message: summariseProblems(problems) };
  return schedule.spec.suspend === true ? { reason: 'Suspended', message: 'spec.suspend is true' } : undefined;
}

function decideRuns(known: CronWorkflowStatus, facts: ScheduleFacts, timetable: Timetable): ScheduleDecision {
  const { schedule, nowMs } = facts;
  const due = findDueRuns(known, { schedule, timetable, nowMs });
  if (due.hasMore) return { status: due.status, wakeAtMs: nowMs };
  const { waiting: _, nextRun: __, backfill: ___, ...rest } = due.status;
  const { backfill, startMs } = backfillStep(schedule, due.status, timetable);
  const nextRun = due.nextDueMs === undefined ? undefined : zonedText(due.nextDueMs, timetable.zone);
  const defaults = {
    status: { ...rest, ...defined({ nextRun, backfill }) },
    state: facts.obstacle ?? { reason: 'Scheduled', message: 'the next run starts at its scheduled time' },
    wakeAtMs: Math.min(due.nextDueMs ?? Infinity, due.expiresMs),
  } as const;
  const decision = { ...defaults, ...decideFirst(defaults.status, due, { ...facts, timetable }) };
  if (decision.start !== undefined || startMs === undefined || facts.obstacle !== undefined) return decision;
  return {
    ...decision,
    start: { ...runTimesOf(startMs, timetable), ...defined({ backfill: backfill?.generation }) },
  };
}

/** Applies the `overlap` policy to the earliest run that is due. */
function decideFirst(
  status: CronWorkflowStatus,
  { firstMs }: DueRuns,
  { schedule, runs, obstacle, nowMs, timetable }: ScheduleFacts & { readonly timetable: Timetable },
): Partial<ScheduleDecision> {
  if (firstMs === undefined) return {};
  const { overlap } = schedule.spec;
  const running = overlappingRunsOf(status, runs.present);
  if (running.length > 0 && overlap === 'Skip')
    return { status: withSkipped(status, [firstMs], { reason: 'Overlap', nowMs }), skipsFor: running };
  const time = utcText(firstMs);
  const state = obstacle ?? overlapState(time, running, overlap);
  if (state === undefined) return { start: runTimesOf(firstMs, timetable, status, overlap) };
  const waitsForEnd = state.reason === 'Waiting';
  return {
    status: { ...status, waiting: { time, reason: waitsForEnd ? 'Overlap' : state.reason } },
    state,
    cancel: waitsForEnd && overlap === 'Replace' ? running : [],
  };
}

/** Returns why the run for this time must wait for other runs, or undefined if it may start. */
function overlapState(time: string, running: readonly CachedWorkflow[], overlap = 'Allow'): ScheduleState | undefined {
  const mayOverlap = overlap === 'Allow';
  if (running.length < (mayOverlap ? scheduleLimits.running : 1)) return undefined;
  const message = `the run scheduled for ${time} is waiting for ${namesOf(running)} to end`;
  return { reason: mayOverlap ? 'TooManyRunning' : 'Waiting', message };
}

function namesOf(workflows: readonly CachedWorkflow[]): string {
  const [first = ''] = workflows.map(({ metadata }) => metadata.name).toSorted();
  return workflows.length === 1 ? first : `${first} or one of ${workflows.length - 1} others`;
}

/** Records a created Workflow in the status, which is what allows that Workflow to begin. */
export function withStarted(
  status: CronWorkflowStatus,
  { time, backfill: generation, ...earlierTimes }: ScheduledRunRequest,
  { name: workflow, uid }: Workflow['metadata'],
): CronWorkflowStatus {
  const { backfill, started = 0 } = status;
  const active = [...(status.active ?? []), { time, workflow, uid, ...defined({ backfill: generation }) }];
  if (generation === undefined || backfill === undefined)
    return { ...status, active, cursor: time, started: started + 1, lastRun: { time, workflow, ...earlierTimes } };
  return { ...status, active, backfill: { ...backfill, cursor: time, started: backfill.started + 1 } };
}

/** Returns the status fields that only repeat other fields for the columns of `kubectl get`. */
export function scheduleColumnsOf({ spec }: CronWorkflow, { active = [] }: CronWorkflowStatus): CronWorkflowStatus {
  return { schedule: truncateText(timingText(spec), 60), running: active.length };
}

interface SkipContext {
  /** The timing in the spec. Absent if it is invalid. */
  readonly wanted: { readonly timing: Timing; readonly timetable: Timetable } | undefined;
  /** Why no run may start, either now or up to this pass. */
  readonly off: 'Suspended' | 'Invalid' | undefined;
  readonly nowMs: number;
}

/**
 * Skips the times that passed while the schedule was suspended or invalid, or that an edit has removed, so that neither
 * resuming nor editing starts a run. The timing in the spec is effective from now on. `hasMore` means that another pass
 * must continue skipping.
 */
function skipPassedTimes(
  status: CronWorkflowStatus,
  { wanted, off, nowMs }: SkipContext,
): { readonly status: CronWorkflowStatus; readonly hasMore: boolean } {
  const edit = editOf(status, wanted);
  if (off === undefined && edit === undefined) return { status, hasMore: false };
  const span = { afterMs: msOf(status.cursor ?? ''), throughMs: nowMs, maxCount: timesPerPass };
  const passed = timesInForce(status, span);
  const why = { reason: off ?? 'Edited', nowMs };
  const hasMore = passed.length === timesPerPass;
  if (hasMore || edit === undefined) return { status: withSkipped(status, passed, why), hasMore };
  const preserved = off === undefined ? commonSuffixLength(passed, timesIn(edit.timetable, span)) : 0;
  const skipped = withSkipped(status, passed.slice(0, passed.length - preserved), why);
  const fromMs = (passed[passed.length - preserved] ?? nowMs + 1_000) - 1_000;
  return { status: { ...skipped, timing: edit.timing, cursor: utcText(Math.max(span.afterMs, fromMs)) }, hasMore };
}

function editOf({ timing }: CronWorkflowStatus, wanted: SkipContext['wanted']): SkipContext['wanted'] {
  return wanted === undefined || isSameJson(wanted.timing, timing) ? undefined : wanted;
}

function timesInForce({ timing }: CronWorkflowStatus, span: Parameters<typeof timesIn>[1]): readonly number[] {
  const inForce = timing === undefined ? undefined : readTimetable(timing);
  return inForce?.ok === true ? timesIn(inForce.value, span) : [];
}

/** Counts the latest times that the old and the new timing have in common. An edit must not skip these. */
function commonSuffixLength(before: readonly number[], after: readonly number[]): number {
  if (after.length === timesPerPass) return 0;
  let shared = 0;
  while (shared < before.length && before.at(-1 - shared) === after.at(-1 - shared)) shared += 1;
  return shared;
}
