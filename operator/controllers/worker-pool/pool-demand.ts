// Computes the demand that a WorkerPool scales for. When several pools serve the same queues, the work is divided among
// them in their order of preference, and a stuck pool's part goes to the others.
import { defined } from '#core/base/defined.ts';
import { parseDurationMs } from '#core/base/duration.ts';
import { cancelledQueues } from '#core/celery/control/pool-command.ts';
import type { RemoteControlStatus } from '#core/resources/worker-pool/remote-control.ts';
import { defaultTargetWait } from '#core/resources/worker-pool/adaptive.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import type { QueueCapacity } from '#core/pools/scaling/ahead/expected-load.ts';
import { queueKey } from '#core/pools/scaling/ahead/expected-work.ts';
import { knownBatchSizeOf } from '#core/pools/scaling/batch-size.ts';
import type { ScalingSpec } from '#core/pools/scaling/decide-replicas.ts';
import { type Demand, sumDemand } from '#core/pools/scaling/demand.ts';
import { withoutEarlyMessages } from '#core/pools/scaling/early-messages.ts';
import { comparePools } from '#core/pools/scaling/pool-order.ts';
import { relatedPools } from '#core/pools/scaling/related-pools.ts';
import { divideDemand, type StuckCapacity } from '#core/pools/scaling/divide-demand.ts';
import { tasksPerSlotWithin } from '#core/pools/scaling/task-time.ts';
import { keyOf } from '#io/kube/object.ts';
import { connectionKeyOf } from '../../connections/connection-state.ts';
import type { DepthReading } from '../../maintenance/depths/depth-reading.ts';
import type { PoolQueues } from '../../observed/pool-queues.ts';
import { limitsOf, loadsOf, maxStartsOf, type QueueLimits } from './queue-loads.ts';

/** A pool whose queues are known. */
export interface ServingPool {
  readonly pool: WorkerPool;
  readonly queues: PoolQueues;
}

interface StuckPods {
  readonly running: number;
  readonly requested: number;
}

export interface DemandSources {
  readonly reading: DepthReading;
  readonly poolKeyOf: (podUid: string) => string | undefined;
  readonly stuckOf: (poolKey: string) => StuckPods | undefined;
  /** The mean duration of the pool's tasks. Undefined while unknown. */
  readonly taskMsOf: (pool: WorkerPool) => number | undefined;
  readonly remoteControlOf?: (pool: WorkerPool) => RemoteControlStatus | undefined;
  /** The fraction of a queue's messages that is due, for queues in which some wait for a later eta. */
  readonly dueFractions?: ReadonlyMap<string, number> | undefined;
}

/**
 * Converts a pool's spec to the autoscaler's input. `taskMs` is the mean duration of its tasks, if known. Each call of a
 * full batch counts as a slot.
 */
export function scalingSpecOf(pool: WorkerPool, taskMs?: number, batchSize = 1): ScalingSpec {
  const { spec } = pool;
  const { autoscaling } = spec;
  if (autoscaling === undefined) return { kind: 'Fixed', replicas: spec.replicas ?? 1 };
  const { minReplicas, maxReplicas, scaleDownDelay, idleTimeout, maxIdle } = autoscaling;
  const targetWait = targetWaitOf(pool);
  return {
    kind: 'Auto',
    minReplicas,
    maxReplicas,
    tasksPerSlot: tasksPerSlotOf(pool, taskMs),
    ...(targetWait === undefined
      ? {}
      : { target: { waitMs: parseDurationMs(targetWait) ?? 0, ...defined({ taskMs }) } }),
    slotsPerReplica: spec.concurrency * batchSize,
    scaleDownDelayMs: parseDurationMs(scaleDownDelay) ?? 0,
    idleTimeoutMs: idleTimeout === undefined ? undefined : parseDurationMs(idleTimeout),
    maxIdleMs: maxIdle === undefined ? undefined : parseDurationMs(maxIdle),
  };
}

/**
 * The pool's part of the work on its queues. Other pools that serve them get the rest. `poolKeyOf` finds the pool of a
 * worker's pod. For a stuck pool, `stuckOf` returns how many pods run and how many are requested. While the depth of
 * a queue is unknown, this is a lower bound. Undefined while the claimed messages are unknown.
 */
export function findDemand(
  own: ServingPool,
  pools: readonly ServingPool[],
  sources: DemandSources,
): Demand | undefined {
  const key = keyOf(own.pool);
  const { demands, loads } = divideAmongPools(own, pools, sources);
  const demand = demands.get(key);
  const skipped = own.queues.queueNames.filter((queue) => skipsQueue(own, queue, sources));
  if (demand === undefined || skipped.length === 0) return demand;
  // A cancelled queue needs a pod only to read a command that may resume it.
  const mayResume = sources.remoteControlOf?.(own.pool)?.hasUnread === true;
  const needsPod = (queue: string): boolean => mayResume && (loads.get(queue)?.waiting ?? 0) > 0;
  const waiting = Math.max(demand.waiting, skipped.some(needsPod) ? 1 : 0);
  return {
    ...demand,
    waiting,
    inFlight: skipped.reduce((sum, queue) => sum + (loads.get(queue)?.inFlight.get(key) ?? 0), demand.inFlight),
  };
}

/** How much of the predicted work on each of its queues falls to this pool, by `queueKey`. */
export function findQueueCapacities(
  own: ServingPool,
  pools: readonly ServingPool[],
  sources: DemandSources,
): ReadonlyMap<string, QueueCapacity> {
  return capacitiesOf(own, divideAmongPools(own, pools, sources), sources);
}

/** What the limits of its queues, and the pools that are preferred to it, mean for a pool with the adaptive policy. */
export function findQueueLimits(own: ServingPool, pools: readonly ServingPool[], sources: DemandSources): QueueLimits {
  const division = divideAmongPools(own, pools, sources);
  const capacities = [...capacitiesOf(own, division, sources).values()];
  const perQueue = own.queues.queueNames.map((queue, at) => {
    const load = division.loads.get(queue);
    const isLeftToOthers = (capacities[at]?.elsewhere ?? 0) > 0 || skipsQueue(own, queue, sources);
    if (load === undefined || isLeftToOthers) return { throttled: 0, usableSlots: 0 };
    return limitsOf(sources.reading, queue, load, keyOf(own.pool));
  });
  return {
    throttled: perQueue.reduce((sum, { throttled }) => sum + throttled, 0),
    usableSlots: perQueue.reduce((sum, { usableSlots }) => sum + usableSlots, 0),
  };
}

function capacitiesOf(
  own: ServingPool,
  { shares, loads, demands }: ReturnType<typeof divideAmongPools>,
  sources: DemandSources,
): ReadonlyMap<string, QueueCapacity> {
  const earlier = shares.slice(
    0,
    Math.max(
      0,
      shares.findIndex(({ key }) => key === keyOf(own.pool)),
    ),
  );
  const capacityOf = (queue: string): QueueCapacity => {
    const free = earlier
      .filter(({ queues }) => queues.includes(queue))
      .map(({ key, capacity, stuck }) => (stuck?.running ?? capacity) - sumDemand(demands.get(key) ?? noDemand));
    const inFlight = loads.get(queue)?.inFlight ?? new Map<string, number>();
    const maxStarts = skipsQueue(own, queue, sources) ? 0 : maxStartsOf(sources.reading, queue, inFlight);
    return { elsewhere: free.reduce((sum, tasks) => sum + Math.max(0, tasks), 0), maxStarts };
  };
  return new Map(own.queues.queueNames.map((queue) => [queueKey(own.queues.ref.name, queue), capacityOf(queue)]));
}

const noDemand: Demand = { waiting: 0, held: 0, inFlight: 0 };

/** Whether a pool takes no tasks from one of its queues. Other pools then get that work. */
function skipsQueue(serving: ServingPool, queue: string, sources: DemandSources): boolean {
  return cancelledQueues(sources.remoteControlOf?.(serving.pool)?.commands).includes(queue);
}

/** The pools that share work with this one, in order of preference, and the demand of each. */
function divideAmongPools(own: ServingPool, pools: readonly ServingPool[], sources: DemandSources) {
  const { reading, poolKeyOf, stuckOf, taskMsOf, dueFractions = new Map<string, number>() } = sources;
  const connection = connectionKeyOf(own.queues.ref);
  const onConnection = pools.filter(({ queues }) => connectionKeyOf(queues.ref) === connection);
  const sharingPools = [...relatedPools(own.queues.queueNames, onConnection)].sort((one, other) =>
    comparePools(orderOf(one), orderOf(other)),
  );
  const queueNames = new Set(sharingPools.flatMap(({ queues }) => queues.queueNames));
  const poolCapacities = sharingPools.map(({ pool, queues }) => {
    const tasksPerPod = pool.spec.concurrency * knownBatchSizeOf(pool) * tasksPerSlotOf(pool, taskMsOf(pool));
    return {
      key: keyOf(pool),
      queues: queues.queueNames.filter((queue) => !skipsQueue({ pool, queues }, queue, sources)),
      capacity: maxPodsOf(pool) * tasksPerPod,
      stuck: stuckCapacityOf(pool, stuckOf(keyOf(pool)), tasksPerPod),
    };
  });
  const minTasksPerSlot = (queue: string): number => {
    const serving = sharingPools.filter(({ queues }) => queues.queueNames.includes(queue));
    // The adaptive policy gives each permit of a key a slot.
    return Math.min(...serving.map(({ pool }) => (isAdaptive(pool) ? 1 : tasksPerSlotOf(pool, taskMsOf(pool)))));
  };
  const loads = withoutEarlyMessages(
    loadsOf(queueNames, { reading, poolKeyOf, tasksPerSlotOf: minTasksPerSlot }),
    dueFractions,
  );
  return { shares: poolCapacities, loads, demands: divideDemand(poolCapacities, loads) };
}

function orderOf({ pool }: ServingPool): Parameters<typeof comparePools>[0] {
  const { metadata, spec } = pool;
  return {
    name: metadata.name,
    createdAt: metadata.creationTimestamp,
    isFixed: spec.autoscaling === undefined,
    queueCount: spec.queues.length,
    preference: spec.preference ?? 0,
  };
}

export function isAdaptive({ spec }: WorkerPool): boolean {
  return spec.autoscaling?.policy === 'Adaptive';
}

function targetWaitOf(pool: WorkerPool): string | undefined {
  return pool.spec.autoscaling?.targetWait ?? (isAdaptive(pool) ? defaultTargetWait : undefined);
}

function tasksPerSlotOf(pool: WorkerPool, taskMs: number | undefined): number {
  const targetWait = targetWaitOf(pool);
  const tasksPerSlot = pool.spec.autoscaling?.tasksPerSlot ?? 1;
  return targetWait === undefined ? tasksPerSlot : tasksPerSlotWithin(parseDurationMs(targetWait) ?? 0, taskMs);
}

function maxPodsOf({ spec }: WorkerPool): number {
  return spec.autoscaling?.maxReplicas ?? spec.replicas ?? 1;
}

function stuckCapacityOf(
  pool: WorkerPool,
  pods: StuckPods | undefined,
  tasksPerPod: number,
): StuckCapacity | undefined {
  if (pool.spec.paused === true) return { running: 0, requested: 0 };
  if (pods === undefined) return undefined;
  return { running: pods.running * tasksPerPod, requested: Math.max(1, pods.requested) * tasksPerPod };
}
