// Background job that polls the memory use of each connection's Redis servers, for metrics and for the
// RedisMemoryAvailable condition of TaskQueues.
import type { Redis } from 'ioredis';
import { formatRedisServer, type RedisAddress } from '#core/connection/redis-address.ts';
import { isMemoryLow, nextMemoryState, type ServerMemory } from '#core/connection/redis-memory.ts';
import { isReportOutdated, judgeRedisMemory, type ReportedMemory } from '../conditions/redis-memory-available.ts';
import type { OpenConnection } from '../connections/connection-state.ts';
import { findMemoryConsumers, hasOneRedis } from '../connections/memory-consumers.ts';
import type { Job } from './job.ts';

const POLL_INTERVAL_MS = 10_000;

/**
 * Metrics get every reading. The condition is updated far less often, because each change is a status write for every
 * TaskQueue of the connection.
 */
export const watchRedisMemory: Job = ({ depths, timers, ports: { readMemory }, redisMemory, redisMemoryVerdicts }) => ({
  onConnection: ({ connection, report }) => {
    if (readMemory === undefined) return undefined;
    let servers: readonly ServerMemory[] = [];
    let reported: ReportedMemory | undefined;
    let hadDepths = false;
    const run = async (): Promise<void> => {
      servers = await Promise.all(
        serversOf(connection).map(async ([address, client], index) => ({
          server: formatRedisServer(address),
          state: nextMemoryState(servers[index]?.state, await readMemory(client), timers.nowMs()),
        })),
      );
      report(redisMemory, servers);
      const isLow = servers.some(({ state }) => isMemoryLow(state.reason));
      const reading = depths.get(connection.ref);
      const canAddQueues = isLow && !hadDepths && reading !== undefined;
      if (reported !== undefined && !canAddQueues && !isReportOutdated(reported, servers, timers.nowMs())) return;
      report(
        redisMemoryVerdicts,
        judgeRedisMemory(servers, isLow ? await findMemoryConsumers(connection, reading) : []),
      );
      reported = { servers, atMs: timers.nowMs() };
      hadDepths = reading !== undefined;
    };
    const failure = { message: 'the memory usage of Redis could not be read; trying again' };
    return { run, failure, everyMs: POLL_INTERVAL_MS, runsImmediately: true };
  },
});

function serversOf(connection: OpenConnection): readonly (readonly [RedisAddress, Redis])[] {
  const { settings, brokerClient, results } = connection;
  const ofResults = [settings.operatorResults, results] as const;
  return hasOneRedis(connection) ? [ofResults] : [[settings.operatorBroker, brokerClient], ofResults];
}
