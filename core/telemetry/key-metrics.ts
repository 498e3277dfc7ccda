/** The metrics of queues with `perKey` or `unique`: a part of the table in `metrics.ts`. Keys are users' data, and no label. */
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
} as const;
