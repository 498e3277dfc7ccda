// The list of all rows (scenarios) that `npm run bench` can measure. They share one operator and one Redis, so their
// order matters.
import type { Row } from './row.ts';
import { aheadRow } from './rows/ahead.ts';
import { asyncTasksRow } from './rows/async-tasks.ts';
import { attachedRow } from './rows/attached.ts';
import { batchedCallsRow } from './rows/batched-calls.ts';
import { batchingRow } from './rows/batching.ts';
import { behindRow } from './rows/behind.ts';
import { brokerRow } from './rows/brokers.ts';
import { capacityRow } from './rows/capacity.ts';
import { celeryPoolRow } from './rows/celery-pool.ts';
import { chainRow } from './rows/chain.ts';
import { dashboardRow } from './rows/dashboard.ts';
import { everyTaskRow } from './rows/every-task.ts';
import { fairRow } from './rows/fair.ts';
import { fanOutRow } from './rows/fan-out.ts';
import { fleetRow } from './rows/fleet.ts';
import { fleetRedisRow } from './rows/fleet-redis.ts';
import { floodRow } from './rows/flood.ts';
import { growthRow } from './rows/growth.ts';
import { gpusRow } from './rows/gpus.ts';
import { idleWorkersRow } from './rows/idle-workers.ts';
import { idleRow } from './rows/idle.ts';
import { keysRow } from './rows/keys.ts';
import { leaderRow } from './rows/leader.ts';
import { limitRow, localRow } from './rows/limits.ts';
import { listsRow } from './rows/lists.ts';
import { liveRow } from './rows/live.ts';
import { manyPoolsRow } from './rows/many-pools.ts';
import { manyRow } from './rows/many.ts';
import { mapFeedRow } from './rows/map-feed.ts';
import { mapRow } from './rows/map.ts';
import { memoryRow } from './rows/memory.ts';
import { networkPoolRow, networkTypeScriptRow } from './rows/network.ts';
import { pipelineRow } from './rows/pipeline.ts';
import { projectRow } from './rows/project.ts';
import { queuesRow } from './rows/queues.ts';
import { redisMemoryRow } from './rows/redis-memory.ts';
import { sameMomentRow } from './rows/same-moment.ts';
import { scaleInRow } from './rows/scale-in.ts';
import { scaleUpRow } from './rows/scale-up.ts';
import { schedulesRow } from './rows/schedules.ts';
import { smallCanvasesRow } from './rows/small-canvases.ts';
import { smallChainsRow } from './rows/small-chains.ts';
import { stepRow } from './rows/step.ts';
import { nativeChainsRow } from './rows/native-chains.ts';
import { tablesRow } from './rows/tables.ts';
import { taskCostRow } from './rows/task-cost.ts';
import { throttleRow } from './rows/throttle.ts';
import { throughputRow } from './rows/throughput.ts';
import { timersRow } from './rows/timers.ts';
import { waitingRow } from './rows/waiting.ts';
import { waitingSignalsRow } from './rows/waiting-signals.ts';
import { writesRow } from './rows/writes.ts';
import { writtenOutRow } from './rows/written-out.ts';

/**
 * Rows that need a fresh operator come first. The row that measures memory after all work comes late. Rows that replace
 * the operator or leave runs behind come last.
 */
export const rows: readonly Row[] = [
  idleRow,
  stepRow,
  chainRow,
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
  taskCostRow,
  nativeChainsRow,
  fairRow,
  limitRow,
  localRow,
  keysRow,
  throttleRow,
  writesRow,
  scaleUpRow,
  scaleInRow,
  aheadRow,
  manyPoolsRow,
  idleWorkersRow,
  gpusRow,
  attachedRow,
  projectRow,
  queuesRow,
  timersRow,
  mapRow,
  manyRow,
  sameMomentRow,
  floodRow,
  schedulesRow,
  dashboardRow,
  tablesRow,
  fleetRow,
  fleetRedisRow,
  everyTaskRow,
  growthRow,
  listsRow,
  mapFeedRow,
  pipelineRow,
  leaderRow,
  memoryRow,
  behindRow,
  waitingRow('waiting', true),
  waitingRow('waiting-engine', false),
  waitingSignalsRow,
  liveRow,
];
