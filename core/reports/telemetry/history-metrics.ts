/** The Prometheus metrics of past runs and their archive. Part of the table in `metrics.ts`. */
export const historyMetrics = {
  arpeggio_history_archive_up: {
    type: 'Gauge',
    labels: ['namespace'],
    help: '1 while past runs can be copied to PostgreSQL, else 0. Absent without `history.postgresSecret`.',
  },
  arpeggio_history_archive_waiting_runs: {
    type: 'Gauge',
    labels: ['namespace'],
    help: 'Past runs that wait in Redis to be copied to PostgreSQL.',
  },
  arpeggio_history_lost_runs_total: {
    type: 'Counter',
    labels: ['namespace'],
    help: 'Ended runs that could not be recorded as past runs, or that Redis dropped before PostgreSQL had them.',
  },
} as const;
