// Skips the scheduled times of a CronWorkflow that passed while it was suspended or invalid, or that an edit has
// removed, so that neither resuming nor editing a schedule starts a run.
import { msOf } from '#core/base/iso-date.ts';
import { isSameJson } from '#core/base/same-json.ts';
import type { CronWorkflowStatus } from '#core/resources/schedules/cron-workflow-status.ts';
import type { Timing } from '#core/resources/schedules/timing.ts';
import { timesPerPass, withSkipped } from './skips.ts';
import { utcText } from './time-text.ts';
import { readTimetable, timesIn, type Timetable } from './timetable.ts';

interface SkipContext {
  /** The timing in the spec. Absent if it is invalid. */
  readonly wanted: { readonly timing: Timing; readonly timetable: Timetable } | undefined;
  /** Why no run may start, either now or up to this pass. */
  readonly off: 'Suspended' | 'Invalid' | undefined;
  readonly nowMs: number;
}

/**
 * Skips the passed times, and makes the timing in the spec effective from now on. `hasMore` means that another pass
 * must continue skipping.
 */
export function skipPassedTimes(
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
