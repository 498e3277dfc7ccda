// Records the scheduled times of a CronWorkflow that get no run: counts them by reason in `status.skips`, and advances
// the cursor past them.
import type { CronWorkflowStatus } from '#core/resources/schedules/cron-workflow-status.ts';
import { utcText } from './time-text.ts';

/**
 * Maximum number of scheduled times that one pass handles. After a long outage, a frequent schedule catches up over
 * several passes, so that it does not block the operator's event loop.
 */
export const timesPerPass = 5_000;

/** Counts times as skipped, and advances the cursor past them. They must be the next times after the cursor. */
export function withSkipped(
  status: CronWorkflowStatus,
  times: readonly number[],
  { reason, nowMs }: { readonly reason: string; readonly nowMs: number },
): CronWorkflowStatus {
  const lastMs = times.at(-1);
  if (lastMs === undefined) return status;
  const { skips = [], skipped = 0 } = status;
  const count = (skips.find((each) => each.reason === reason)?.count ?? 0) + times.length;
  const skip = { reason, count, lastTime: utcText(lastMs), skippedAt: utcText(nowMs) };
  return {
    ...status,
    cursor: skip.lastTime,
    skipped: skipped + times.length,
    skips: [skip, ...skips.filter((each) => each.reason !== reason)],
  };
}
