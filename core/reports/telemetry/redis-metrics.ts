/** The Prometheus metrics of the brokers and Redis servers of connections. Part of the table in `metrics.ts`. */
export const redisMetrics = {
  arpeggio_broker_up: {
    type: 'Gauge',
    labels: ['namespace', 'connection'],
    help: '1 while the operator can read the length of a queue from the broker of the connection, else 0.',
  },
  arpeggio_redis_memory_used_bytes: {
    type: 'Gauge',
    labels: ['namespace', 'connection', 'server'],
    help: 'Memory used by the whole Redis server, as counted towards its `maxmemory`. Read every 10 s.',
  },
  arpeggio_redis_memory_limit_bytes: {
    type: 'Gauge',
    labels: ['namespace', 'connection', 'server'],
    help: 'The `maxmemory` of the Redis server. Absent if it has none, or does not report it.',
  },
  arpeggio_redis_memory_full_in_seconds: {
    type: 'Gauge',
    labels: ['namespace', 'connection', 'server'],
    help:
      'The time until the Redis server reaches its `maxmemory` at the current growth. Absent while its memory ' +
      'does not grow, or the limit is unknown.',
  },
  arpeggio_connection_writes_refused: {
    type: 'Gauge',
    labels: ['namespace', 'connection'],
    help:
      '1 while the broker or result store of the connection rejects writes, else 0. A TaskQueue then has a ' +
      'condition with the reason `WritesRefused` or `RedisFull`.',
  },
} as const;
