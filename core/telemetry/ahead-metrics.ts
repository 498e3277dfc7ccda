/**
 * The Prometheus metrics of `startAhead`, which starts pods before their work arrives. Part of the table in
 * `metrics.ts`.
 */
export const aheadMetrics = {
  arpeggio_pool_pod_start_seconds: {
    type: 'Gauge',
    labels: ['namespace', 'pool'],
    help: 'How long a pod usually takes until it can begin tasks, as `status.podStart` shows it. Absent until one was measured.',
  },
  arpeggio_pool_ahead_guesses_total: {
    type: 'Counter',
    labels: ['namespace', 'pool', 'outcome'],
    help: 'How often `startAhead` had pods for expected work. `used`: work came. `unused`: the pods were given up.',
  },
  arpeggio_pool_ahead_saved_seconds_total: {
    type: 'Counter',
    labels: ['namespace', 'pool'],
    help: 'Waiting for pods that `startAhead` saved: for each used guess, the part of the usual start time that was over when the work came.',
  },
  arpeggio_pool_ahead_wasted_seconds_total: {
    type: 'Counter',
    labels: ['namespace', 'pool'],
    help: 'Time of pods that `startAhead` added: all of it for unused guesses, and the idle time before the work for used ones. Added up over all pods.',
  },
} as const;
