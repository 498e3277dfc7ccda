/**
 * The Prometheus metrics of keyed queues (`perKey` or `unique`). Part of the table in `metrics.ts`. Keys are user data,
 * and are never used as labels.
 */
export const keyMetrics = {
  arpeggio_queue_parked: {
    type: 'Gauge',
    labels: ['namespace', 'queue', 'state'],
    help: 'Those of the waiting tasks that are parked for `perKey` or `unique`. `startable`: they may begin within 10 s. `blocked`: they wait for their key or for an equal call.',
  },
  arpeggio_queue_merged_total: {
    type: 'Counter',
    labels: ['namespace', 'queue'],
    help: 'Calls that `unique` merged into equal ones.',
  },
  arpeggio_queue_missing_key_total: {
    type: 'Counter',
    labels: ['namespace', 'queue'],
    help: 'Messages that lacked the `key` of `perKey` or `unique`, so that the rule did not apply to them.',
  },
  arpeggio_queue_separated_calls: {
    type: 'Gauge',
    labels: ['namespace', 'queue', 'task'],
    help: 'Equal calls of a unique task that were not merged since its last merge, because a header differed. Present from 20 on; `status.separatedByHeader` names the header.',
  },
} as const;
