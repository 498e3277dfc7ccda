/** The Prometheus metrics of the task result cache. Part of the table in `metrics.ts`. */
export const cacheMetrics = {
  arpeggio_cache_calls_total: {
    type: 'Counter',
    labels: ['namespace', 'outcome'],
    help: 'Attempts of tasks with `cache`. `hit`: it took a result from the cache, at once or after an equal call had ended. `miss`: it was sent. `bypassed`: it was sent because of `noCache`.',
  },
  arpeggio_cache_entries_total: {
    type: 'Counter',
    labels: ['namespace', 'outcome'],
    help: 'Entries of the cache. `stored`. `refused`: it alone exceeds a bound of the chart. `evicted`: dropped before its time, to make room.',
  },
} as const;
