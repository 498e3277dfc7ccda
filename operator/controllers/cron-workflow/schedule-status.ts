// Builds the status of a CronWorkflow from the controller's decision, and records Events for skipped runs.
import { defined } from '#core/base/defined.ts';
import type { CronWorkflow } from '#core/resources/schedules/cron-workflow.ts';
import type { CronWorkflowStatus } from '#core/resources/schedules/cron-workflow-status.ts';
import { skipReasons, type SkipReason } from '#core/resources/schedules/schedule-reasons.ts';
import { scheduleColumnsOf } from '#core/runs/schedules/decide-schedule.ts';
import type { ScheduleDecision } from '#core/runs/schedules/schedule-decision.ts';
import { resources } from '#io/kube/resource.ts';
import { timeZoneDataVersion } from '#io/process/time-zone-data.ts';
import { buildConditions, formatConditionTime } from '../../conditions/condition-list.ts';
import type { ScheduleDeps } from './schedule-deps.ts';

/** The reasons for which `Ready` is true: a run can start, or the user has asked that none does. */
const readyReasons: ReadonlySet<string> = new Set([
  'Scheduled',
  'Waiting',
  'Skipping',
  'Stuck',
  'Failing',
  'Suspended',
]);

/** The complete status after a decision. */
export function scheduleStatus(
  schedule: CronWorkflow,
  { status, state }: Pick<ScheduleDecision, 'status' | 'state'>,
  nowMs: number,
): CronWorkflowStatus {
  if (state === undefined) return status;
  const { generation } = schedule.metadata;
  const ready = { type: 'Ready', status: readyReasons.has(state.reason) ? 'True' : 'False', ...state } as const;
  const { timeZoneEdition: _, ...others } = status;
  return {
    ...others,
    ...defined({ timeZoneEdition: schedule.spec.timeZone === undefined ? undefined : timeZoneDataVersion }),
    ...scheduleColumnsOf(schedule, status),
    state: state.reason,
    observedGeneration: generation,
    conditions: [...buildConditions(status.conditions, [ready], { generation, now: formatConditionTime(nowMs) })],
  };
}

/** Records an Event for each skip reason whose count has grown in the status that was just written. */
export function recordSkips(
  { events }: ScheduleDeps,
  before: CronWorkflow,
  { skips = [], behind }: CronWorkflowStatus,
): void {
  for (const { reason, count, lastTime } of skips) {
    const more = count - (before.status?.skips?.find((each) => each.reason === reason)?.count ?? 0);
    if (more === 0 || reason === 'Suspended') continue;
    const which =
      more === 1 ? `the run scheduled for ${lastTime} was` : `${more} runs, the latest scheduled for ${lastTime}, were`;
    events.recordEvent({
      resource: resources.cronWorkflows,
      regarding: before,
      type: 'Warning',
      reason,
      action: 'Skip',
      message: `${which} skipped. ${describeSkip(reason, behind)}`,
    });
  }
}

function describeSkip(reason: string, behind: CronWorkflowStatus['behind']): string {
  if (reason === 'Overlap' && behind !== undefined) return `The run ${behind.workflow} had not ended.`;
  return skipReasons[reason as SkipReason];
}
