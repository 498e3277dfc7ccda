// Estimates what uses the memory of a connection's Redis servers (queues, dead letters, logs, history, cache), for the
// warning that Redis is low on memory. It measures only keys whose names are known, and never scans.

/** Redis keys that are reported together as one consumer of memory. */

import { formatRedisServer } from '#core/connection/redis-address.ts';
import { pluralize } from '#core/reports/why/why.ts';
import { attemptEventListKey } from '#io/attempts/attempt-event-writer.ts';
import type { OperatorBroker } from '#io/brokers/operator-broker.ts';
import { cacheKeys } from '#io/cache/redis/cache-scripts.ts';
import { historyKeys } from '#io/history/redis/history-keys.ts';
import { logKeys } from '#io/logs/log-store.ts';
import { canvasRunKey } from '#io/canvas-runs/redis/redis-canvas-run-store.ts';
import { estimateKeyBytes } from '#io/redis/read-memory.ts';
import type { MemoryConsumer } from '../conditions/redis-memory-available.ts';
import type { DepthReading } from '../maintenance/depths/depth-reading.ts';
import { locationOf, type OpenConnection } from './connection-state.ts';

interface KeyGroup extends Pick<MemoryConsumer, 'what' | 'remedy'> {
  readonly keys: readonly string[];
}

/** For each kind of message, only this many of the longest queues are measured. */
const MAX_QUEUES = 10;

/** Whether broker and results are in one Redis server. With RabbitMQ they always are. */
export function hasOneRedis(connection: OpenConnection): boolean {
  return locationOf(connection, 'records').sharesServerWith(locationOf(connection, 'results'));
}

export async function findMemoryConsumers(
  connection: OpenConnection,
  reading: DepthReading | undefined,
): Promise<readonly MemoryConsumer[]> {
  const { brokerClient, results, settings } = connection;
  const resultsServer = formatRedisServer(settings.operatorResults);
  const brokerServer = hasOneRedis(connection) ? resultsServer : formatRedisServer(settings.operatorBroker);
  const ofBroker = reading === undefined ? [] : messageGroups(connection.broker, reading);
  const groups = [
    ...ofBroker.map((group) => ({ ...group, client: brokerClient, server: brokerServer })),
    ...recordGroups(connection).map((group) => ({ ...group, client: results, server: resultsServer })),
  ];
  return Promise.all(
    groups.map(async ({ client, keys, ...consumer }) => ({ ...consumer, bytes: await estimateKeyBytes(client, keys) })),
  );
}

function messageGroups(broker: OperatorBroker, { waiting, schedule, dead }: DepthReading): readonly KeyGroup[] {
  return [
    ...longestQueues(waiting).map(([queue, count]) => ({
      what: `${pluralize(count, 'waiting task')} in queue ${queue}`,
      keys: broker.records.messageKeysOf(queue).waiting,
      remedy: 'pause the senders until workers have drained the backlog',
    })),
    ...longestQueues(schedule?.counts).map(([queue, count]) => ({
      what: `${pluralize(count, 'task')} with an eta in queue ${queue}`,
      keys: broker.records.messageKeysOf(queue).scheduled,
      remedy: 'send fewer tasks with a distant eta',
    })),
    ...longestQueues(dead).map(([queue, count]) => ({
      what: `${pluralize(count, 'dead letter')} of queue ${queue}`,
      keys: broker.records.messageKeysOf(queue).dead,
      remedy: 'resend the dead letters once their cause is fixed',
    })),
  ];
}

function longestQueues(counts: ReadonlyMap<string, number> = new Map()): readonly (readonly [string, number])[] {
  const filled = [...counts].filter(([, count]) => count > 0);
  return filled.toSorted(([, a], [, b]) => b - a).slice(0, MAX_QUEUES);
}

function recordGroups({ ref, results: client, settings, namespaceUid: uid = '' }: OpenConnection): readonly KeyGroup[] {
  const prefix = settings.resultKeyPrefix;
  const namespaceUid = uid || ref.namespace;
  const store = { client, prefix, namespaceUid, connection: ref.name };
  return [
    { what: 'the logs of tasks', keys: logKeys.map((key) => prefix + key.replace('{namespace}', ref.namespace)) },
    { what: 'task events from workers', keys: [prefix + attemptEventListKey] },
    { what: 'past runs', keys: Object.values(historyKeys(prefix, namespaceUid)) },
    { what: 'cached results', keys: Object.values(cacheKeys(prefix, namespaceUid)) },
    {
      what: 'the records of sent canvases',
      keys: (['heads', 'specs', 'apart'] as const).map((name) => canvasRunKey(store, name)),
    },
  ];
}
