// Advances the backfill of a CronWorkflow (`spec.backfill`), which starts a run for each scheduled time in a past
// period, with at most `maxRunning` runs at once.
import { msOf } from '#core/base/iso-date.ts';
import { restoreLabel } from '#core/resources/workflow/restored-workflow.ts';
import type { CronWorkflow } from '#core/resources/schedules/cron-workflow.ts';
import type { BackfillStatus, CronWorkflowStatus } from '#core/resources/schedules/cron-workflow-status.ts';
import { scheduleDefaults } from '#core/resources/schedules/schedule-limits.ts';
import { utcText } from './time-text.ts';
import type { Timetable } from './timetable.ts';

export interface BackfillStep {
  readonly backfill: BackfillStatus | undefined;
  /** The scheduled time whose run may start now. */
  readonly startMs?: number;
}

/** Returns the progress of the backfill, and its next run if `maxRunning` allows one. */
export function backfillStep(schedule: CronWorkflow, status: CronWorkflowStatus, timetable: Timetable): BackfillStep {
  const backfill = requestedBackfill(schedule, status);
  if (backfill?.state !== 'Running') return { backfill };
  const running = (status.active ?? []).filter((run) => run.backfill !== undefined).length;
  const nextMs = timetable.after(msOf(backfill.cursor)) ?? Infinity;
  if (nextMs > msOf(backfill.through)) return { backfill: running > 0 ? backfill : { ...backfill, state: 'Done' } };
  const { maxRunning = scheduleDefaults.backfillRunning } = schedule.spec.backfill ?? {};
  return running < maxRunning ? { backfill, startMs: nextMs } : { backfill };
}

function requestedBackfill({ metadata, spec }: CronWorkflow, status: CronWorkflowStatus): BackfillStatus | undefined {
  if (spec.backfill === undefined) return undefined;
  const { from, to } = spec.backfill;
  if (status.backfill?.from === from && status.backfill.to === to) return status.backfill;
  // A schedule that is restored from a backup has no status, so it is unknown which of these runs have already
  // happened.
  const isRestored = metadata.generation === 1 && metadata.labels?.[restoreLabel] !== undefined;
  return {
    state: isRestored ? 'Restored' : 'Running',
    generation: metadata.generation,
    from,
    to,
    // The regular schedule runs the times after its cursor.
    through: utcText(Math.min(msOf(to), msOf(status.cursor ?? to))),
    cursor: utcText(msOf(from) - 1),
    started: 0,
    failed: 0,
  };
}
