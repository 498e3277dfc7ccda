/**
 * The reasons of a TaskQueue's condition RedisMemoryAvailable, each with its documentation. If the connection has two
 * Redis servers, the one in the worse state determines the reason.
 */
export const redisMemoryReasons = {
  MemoryAvailable: 'Each Redis of the connection uses less than 80 % of its maxmemory.',
  RedisNearlyFull:
    'A Redis of the connection has reached 80 % of its maxmemory. The message gives the time left at the ' +
    'current growth, and what is using the memory.',
  RedisFull:
    'A Redis of the connection refuses writes for lack of memory, or has done so within the last 30 s. The ' +
    'message says what is using the memory.',
  NoMemoryLimit:
    'A Redis of the connection has no maxmemory, so it grows until its host or container kills it. The status ' +
    'of the condition is Unknown.',
  MemoryLimitUnknown:
    'A Redis of the connection does not report its maxmemory. The status of the condition is Unknown.',
} as const;

export type RedisMemoryReason = keyof typeof redisMemoryReasons;
