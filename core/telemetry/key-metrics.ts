/**
 * The Prometheus metrics of keyed queues (`perKey` or `unique`). Part of the table in `metrics.ts`. Keys are user data,
 * and are never used as labels.
 */
export const keyMetrics = {
  arpeggio_queue_parked: {
    type: 'Gauge',
    labels: ['namespace', 'queue', 'state'],
    help:
      'Waiting tasks that are parked in per-key queues because of `perKey` or `unique`. `startable`: they may ' +
      'start within 10 s. `blocked`: they are waiting because of a per-key limit, or for an equal call to finish.',
  },
  arpeggio_queue_merged_total: {
    type: 'Counter',
    labels: ['namespace', 'queue'],
    help: 'Duplicate calls that deduplication (`unique`) merged into an equal call.',
  },
  arpeggio_queue_missing_key_total: {
    type: 'Counter',
    labels: ['namespace', 'queue'],
    help:
      'Messages that had no value at the `key` path of `perKey` or `unique`, so that the per-key limit or ' +
      'deduplication did not apply to them.',
  },
  arpeggio_queue_separated_calls: {
    type: 'Gauge',
    labels: ['namespace', 'queue', 'task'],
    help:
      'Equal calls of a task with `unique` that were not deduplicated because a message header differed, counted ' +
      'since the last merge for that task. Absent below 20; `status.separatedByHeader` names the header.',
  },
} as const;
