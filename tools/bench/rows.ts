// The list of all rows (scenarios) that `npm run bench` can measure. They share one operator and one Redis, so their
// order matters.
import type { Row } from './row.ts';
import { asyncTasksRow } from './rows/async-tasks.ts';
import { batchedCallsRow } from './rows/batched-calls.ts';
import { batchingRow } from './rows/batching.ts';
import { behindRow } from './rows/behind.ts';
import { brokerRow } from './rows/brokers.ts';
import { capacityRow } from './rows/capacity.ts';
import { celeryPoolRow } from './rows/celery-pool.ts';
import { fanOutRow } from './rows/fan-out.ts';
import { fleetRow } from './rows/fleet.ts';
import { fleetRedisRow } from './rows/fleet-redis.ts';
import { idleWorkersRow } from './rows/idle-workers.ts';
import { idleRow } from './rows/idle.ts';
import { keysRow } from './rows/keys.ts';
import { liveRow } from './rows/live.ts';
import { manyRow } from './rows/many.ts';
import { mapFeedRow } from './rows/map-feed.ts';
import { mapRow } from './rows/map.ts';
import { memoryRow } from './rows/memory.ts';
import { networkPoolRow, networkTypeScriptRow } from './rows/network.ts';
import { pipelineRow } from './rows/pipeline.ts';
import { projectRow } from './rows/project.ts';
import { redisMemoryRow } from './rows/redis-memory.ts';
import { smallCanvasesRow } from './rows/small-canvases.ts';
import { smallChainsRow } from './rows/small-chains.ts';
import { throttleRow } from './rows/throttle.ts';
import { throughputRow } from './rows/throughput.ts';
import { writtenOutRow } from './rows/written-out.ts';

/**
 * Rows that need a fresh operator come first. The row that measures memory after all work comes late. Rows that replace
 * the operator or leave runs behind come last.
 */
export const rows: readonly Row[] = [
  idleRow,
  fanOutRow,
  writtenOutRow,
  throughputRow,
  brokerRow('Redis'),
  brokerRow('RabbitMQ'),
  celeryPoolRow,
  asyncTasksRow,
  batchedCallsRow,
  batchingRow,
  smallCanvasesRow,
  smallChainsRow,
  capacityRow,
  redisMemoryRow,
  networkPoolRow('Redis'),
  networkPoolRow('RabbitMQ'),
  networkTypeScriptRow,
  keysRow,
  throttleRow,
  idleWorkersRow,
  projectRow,
  mapRow,
  manyRow,
  fleetRow,
  fleetRedisRow,
  mapFeedRow,
  pipelineRow,
  memoryRow,
  behindRow,
  liveRow,
];
