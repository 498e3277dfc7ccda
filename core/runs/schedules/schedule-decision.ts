// The input and output types of `decideSchedule`, the pure function that decides what the CronWorkflow controller does
// in one reconcile.
import type { CachedWorkflow } from '#core/resources/trimmed.ts';
import type { CronWorkflow } from '#core/resources/schedules/cron-workflow.ts';
import type { CronWorkflowStatus } from '#core/resources/schedules/cron-workflow-status.ts';
import type { CronWorkflowReason } from '#core/resources/schedules/schedule-reasons.ts';
import type { CauseReport } from '#core/reports/why/why.ts';
import type { OwnedRuns } from './ended-runs.ts';
import type { RunTimes } from './run-times.ts';
import type { ValidatedSchedule } from './validate-schedule.ts';
import type { ScheduledRunIdentity } from './scheduled-run.ts';

/** The reason and the message of the condition Ready. */
export interface ScheduleState extends CauseReport {
  readonly reason: CronWorkflowReason;
}

export interface ScheduleFacts {
  readonly schedule: CronWorkflow;
  readonly reading: ValidatedSchedule;
  readonly runs: OwnedRuns;
  /** What prevents any Workflow from being created. A due run waits until it is resolved. */
  readonly obstacle?: ScheduleState | undefined;
  readonly nowMs: number;
}

export type ScheduledRunRequest = ScheduledRunIdentity & RunTimes;

export interface ScheduleDecision {
  /** The new status, without the run to start, which `withStarted` adds. */
  readonly status: CronWorkflowStatus;
  /** Absent while the pass is only catching up with times that are long past. */
  readonly state?: ScheduleState;
  /** At most one run per pass, so that schedules are served round-robin. */
  readonly start?: ScheduledRunRequest;
  readonly cancel?: readonly CachedWorkflow[];
  /** The running Workflows because of which a time is skipped. */
  readonly skipsFor?: readonly CachedWorkflow[];
  /** When to decide again, unless something changes earlier. */
  readonly wakeAtMs: number;
}
