/** The Prometheus metrics of CronWorkflows and of Celery beat. Part of the table in `metrics.ts`. */
export const scheduleMetrics = {
  arpeggio_schedules: {
    type: 'Gauge',
    labels: ['namespace', 'state'],
    help: 'CronWorkflows, by the state that `kubectl get acwf` shows. With `Invalid`, `TemplateNotReady`, `Refused` and `TooManyRunning`, no run begins.',
  },
  arpeggio_schedule_overdue_seconds: {
    type: 'Gauge',
    labels: ['namespace'],
    help: 'For how long a run of some CronWorkflow has been due without the operator having looked at it; 0 when it keeps up.',
  },
  arpeggio_schedule_skipped_runs: {
    type: 'Gauge',
    labels: ['namespace', 'schedule', 'reason'],
    help: 'Times of a CronWorkflow that got no run since it was created, as `status.skips` counts them. Absent while there are none.',
  },
  arpeggio_schedule_last_skip_timestamp_seconds: {
    type: 'Gauge',
    labels: ['namespace', 'schedule', 'reason'],
    help: 'When a time of a CronWorkflow was last skipped for this reason, in seconds since 1970.',
  },
  arpeggio_schedule_last_success_timestamp_seconds: {
    type: 'Gauge',
    labels: ['namespace', 'schedule'],
    help: 'The scheduled time of the latest run of a CronWorkflow that succeeded, in seconds since 1970. Absent until one has.',
  },
  arpeggio_trouble: {
    type: 'Gauge',
    labels: ['namespace', 'kind', 'name', 'cause'],
    help: '1 for each trouble that `kubectl arpeggio why` finds in a CronWorkflow, a WorkflowTemplate or the beat of a WorkerPool. Absent while there is none.',
  },
  arpeggio_beat_missed_runs: {
    type: 'Gauge',
    labels: ['namespace', 'pool'],
    help: 'Due times that got no task, added up over the entries in `status.beat` of a pool with `celery.beat`. It falls when an entry is removed. Whether the beat sends is the condition `BeatSending` in `arpeggio_pool_condition`.',
  },
} as const;
