/** The Prometheus metrics of the task result cache. Part of the table in `metrics.ts`. */
export const cacheMetrics = {
  arpeggio_cache_calls_total: {
    type: 'Counter',
    labels: ['namespace', 'outcome'],
    help:
      'Result cache lookups, one for each attempt of a Workflow task that has `cache` set. `hit`: a cached ' +
      'result was used, immediately or after an equal call had ended. `miss`: the task was sent to a worker. ' +
      '`bypassed`: the task was sent to a worker because the Workflow sets `noCache`.',
  },
  arpeggio_cache_entries_total: {
    type: 'Counter',
    labels: ['namespace', 'outcome'],
    help:
      'Entries of the task result cache, by outcome. `stored`: written to the cache. `refused`: not stored, ' +
      'because the entry alone exceeds a cache limit set in the Helm chart. `evicted`: deleted before it ' +
      'expired, to free space.',
  },
} as const;
