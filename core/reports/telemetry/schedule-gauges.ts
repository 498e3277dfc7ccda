// Computes the Prometheus gauges of CronWorkflows: their states, overdue and skipped runs, and last success. The values
// come from status, so they survive a change of leader.
import { msOf } from '#core/base/iso-date.ts';
import type { CachedSchedule } from '#core/resources/trimmed.ts';
import type { SetGauge } from './cluster-gauges.ts';

export function setScheduleGauges(schedules: readonly CachedSchedule[], nowMs: number, set: SetGauge): void {
  for (const [namespace, all] of Map.groupBy(schedules, ({ metadata }) => metadata.namespace)) {
    for (const [state, some] of Map.groupBy(all, ({ status }) => status?.state ?? 'Pending'))
      set('arpeggio_schedules', { namespace, state }, some.length);
    const overdueMs = all.reduce((max, { status }) => Math.max(max, nowMs - (msOf(status?.nextRun ?? '') || nowMs)), 0);
    set('arpeggio_schedule_overdue_seconds', { namespace }, overdueMs / 1_000);
  }
  for (const schedule of schedules) setGaugesOfOne(schedule, set);
}

function setGaugesOfOne({ metadata, status = {} }: CachedSchedule, set: SetGauge): void {
  const of = { namespace: metadata.namespace, schedule: metadata.name };
  const { lastSuccess, skips = [] } = status;
  if (lastSuccess !== undefined) set('arpeggio_schedule_last_success_timestamp_seconds', of, msOf(lastSuccess) / 1_000);
  for (const { reason, count, skippedAt } of skips) {
    set('arpeggio_schedule_skipped_runs', { ...of, reason }, count);
    set('arpeggio_schedule_last_skip_timestamp_seconds', { ...of, reason }, msOf(skippedAt) / 1_000);
  }
}
