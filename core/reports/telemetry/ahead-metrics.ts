/**
 * The Prometheus metrics of `startAhead`, which starts pods before their work arrives. Part of the table in
 * `metrics.ts`.
 */
export const aheadMetrics = {
  arpeggio_pool_pod_start_seconds: {
    type: 'Gauge',
    labels: ['namespace', 'pool'],
    help:
      'Typical time that a new worker pod takes to become ready for tasks, as shown in `status.podStart`. Absent ' +
      'until a pod start has been measured.',
  },
  arpeggio_pool_ahead_guesses_total: {
    type: 'Counter',
    labels: ['namespace', 'pool', 'outcome'],
    help:
      'Number of times that a pool started or kept pods for predicted work (`autoscaling.startAhead`). `used`: ' +
      'the expected work arrived. `unused`: it did not, and the pods were released.',
  },
  arpeggio_pool_ahead_saved_seconds_total: {
    type: 'Counter',
    labels: ['namespace', 'pool'],
    help:
      'Time that tasks did not have to wait for a pod, because `autoscaling.startAhead` started the pod in ' +
      "advance. Each time that predicted work arrives, the pod's head start is added, up to the typical pod " +
      'start time.',
  },
  arpeggio_pool_ahead_wasted_seconds_total: {
    type: 'Counter',
    labels: ['namespace', 'pool'],
    help:
      'Pod time wasted by starting pods in advance with `autoscaling.startAhead`, summed over all pods. If the ' +
      "expected work arrived, this is the pods' idle time until then. If not, it is the whole time for which " +
      'they were reserved.',
  },
} as const;
