/** The Prometheus metrics of CronWorkflows and of Celery beat. Part of the table in `metrics.ts`. */
export const scheduleMetrics = {
  arpeggio_schedules: {
    type: 'Gauge',
    labels: ['namespace', 'state'],
    help:
      'CronWorkflows, by the state that `kubectl get cronworkflows` shows. In the states `Invalid`, ' +
      '`TemplateNotReady`, `Refused` and `TooManyRunning`, no new run starts.',
  },
  arpeggio_schedule_overdue_seconds: {
    type: 'Gauge',
    labels: ['namespace'],
    help:
      'The longest time for which a due run of a CronWorkflow has been waiting for the operator to process it; ' +
      '0 when the operator keeps up.',
  },
  arpeggio_schedule_skipped_runs: {
    type: 'Gauge',
    labels: ['namespace', 'schedule', 'reason'],
    help:
      'Scheduled runs of a CronWorkflow that were skipped since it was created, as counted in `status.skips`. ' +
      'Absent while there are none.',
  },
  arpeggio_schedule_last_skip_timestamp_seconds: {
    type: 'Gauge',
    labels: ['namespace', 'schedule', 'reason'],
    help: 'When a scheduled run of a CronWorkflow was last skipped for this reason, in seconds since 1970.',
  },
  arpeggio_schedule_last_success_timestamp_seconds: {
    type: 'Gauge',
    labels: ['namespace', 'schedule'],
    help: 'The scheduled time of the latest run of a CronWorkflow that succeeded, in seconds since 1970. Absent until one has.',
  },
  arpeggio_trouble: {
    type: 'Gauge',
    labels: ['namespace', 'kind', 'name', 'cause'],
    help:
      '1 for each problem that `kubectl arpeggio why` finds in a CronWorkflow, a WorkflowTemplate or the Celery ' +
      'beat of a WorkerPool, and for each kind of task that causes the backlog of a TaskQueue, such as ' +
      '`TaskOverdue` or `RetryStorm`. Absent while there is none.',
  },
  arpeggio_beat_missed_runs: {
    type: 'Gauge',
    labels: ['namespace', 'pool'],
    help:
      'Runs of periodic tasks that Celery beat missed, for a WorkerPool that sets `celery.beat`. It is the sum ' +
      "over the schedule entries in the pool's `status.beat`. The value decreases when an entry is removed. To " +
      'see whether beat is sending, use the condition `BeatSending` in `arpeggio_pool_condition`.',
  },
} as const;
