/**
 * The Prometheus metrics of keyed queues (`perKey` or `unique`). Part of the table in `metrics.ts`. Keys are user data,
 * and are never used as labels.
 */
export const keyMetrics = {
  arpeggio_queue_parked: {
    type: 'Gauge',
    labels: ['namespace', 'queue', 'state'],
    help:
      'Waiting tasks that were moved to per-key queues in Redis, because the TaskQueue sets `perKey` or ' +
      '`unique`. `startable`: they may start within 10 s. `blocked`: they are waiting because of a per-key ' +
      'limit, or for an equal call to finish.',
  },
  arpeggio_queue_merged_total: {
    type: 'Counter',
    labels: ['namespace', 'queue'],
    help:
      "Duplicate task calls that did not run, because the TaskQueue's `spec.unique` merged them into an equal " +
      'call.',
  },
  arpeggio_queue_missing_key_total: {
    type: 'Counter',
    labels: ['namespace', 'queue'],
    help:
      "Messages that had no value at the path in the TaskQueue's `perKey.key` or `unique[].key`, such as " +
      '`kwargs.tenant`. The per-key limit or deduplication did not apply to them.',
  },
  arpeggio_queue_separated_calls: {
    type: 'Gauge',
    labels: ['namespace', 'queue', 'task'],
    help:
      "Equal calls of a task that were not deduplicated, despite the TaskQueue's `spec.unique`, because a " +
      'message header differed. Counted since a call of that task was last deduplicated, and absent below 20. ' +
      '`status.separatedByHeader` of the TaskQueue names the header.',
  },
} as const;
