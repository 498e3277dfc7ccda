// Computes the Prometheus gauges for the Redis servers of the connections that TaskQueues use: memory usage, time until
// full, and whether writes are refused.

import type { ServerMemory } from '#core/connection/redis-memory.ts';
import { conditionOf, type ObservedQueue } from '../why/why.ts';
import type { SetGauge } from './cluster-gauges.ts';

export function setRedisGauges(
  taskQueues: readonly ObservedQueue[],
  memoryOf: (connection: { readonly namespace: string; readonly name: string }) => readonly ServerMemory[] | undefined,
  set: SetGauge,
): void {
  for (const [namespace, ofNamespace] of Map.groupBy(taskQueues, ({ metadata }) => metadata.namespace)) {
    for (const [connection, queues] of Map.groupBy(ofNamespace, ({ spec }) => spec.connection)) {
      set('arpeggio_connection_writes_refused', { namespace, connection }, Number(queues.some(reportsRefusal)));
      for (const memory of memoryOf({ namespace, name: connection }) ?? [])
        setMemoryGauges({ namespace, connection }, memory, set);
    }
  }
}

function setMemoryGauges(
  ofConnection: { readonly namespace: string; readonly connection: string },
  { server, state: { usedBytes, limitBytes, secondsUntilFull } }: ServerMemory,
  set: SetGauge,
): void {
  const labels = { ...ofConnection, server };
  set('arpeggio_redis_memory_used_bytes', labels, usedBytes);
  if (limitBytes !== 0) set('arpeggio_redis_memory_limit_bytes', labels, limitBytes);
  if (secondsUntilFull !== Infinity) set('arpeggio_redis_memory_full_in_seconds', labels, secondsUntilFull);
}

function reportsRefusal(queue: ObservedQueue): boolean {
  const ready = conditionOf(queue, 'Ready');
  const memory = conditionOf(queue, 'RedisMemoryAvailable');
  return ready?.reason === 'WritesRefused' || memory?.reason === 'RedisFull';
}
