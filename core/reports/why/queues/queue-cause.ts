// Diagnoses why the tasks that wait in a TaskQueue do not start: a broken connection, a pause, a limit, or pools that
// are missing, broken or full, and which tasks use up that capacity. `kubectl arpeggio why`, the dashboard and the
// status of a Workflow all use this one diagnosis.
import { ejectionCauses } from '../pools/ejected-pods.ts';
import { explainBacklog } from '../backlog/explain-backlog.ts';
import { inFlightLimitCause, etaPermitsCause, rateLimitCause, throttleCause } from './queue-limits.ts';
import { canvasLimitCause } from './canvas-limit.ts';
import { appendCommand, pluginCommand } from '../suggested-commands.ts';
import { keyLimitCause } from './key-waits.ts';
import { queueLocationOf, poolsByQueue, queuesByLocation } from '../object-indexes.ts';
import { faultCause, poolBlockerOf, poolBlockersOf } from '../pools/pool-blockers.ts';
import { gpuFaultCauses } from '../pools/pool-gpus.ts';
import { fullPoolCause, poolHasFreeSlot, slotsText, startingPodsCause, suspectCause } from '../pools/pool-capacity.ts';
import { clientLimitCause, connectionTrouble, valueStoreProblem } from './queue-trouble.ts';
import {
  conditionOf,
  isBlockingCause,
  type Cause,
  type ObservedPool,
  type ObservedQueue,
  type WhyContext,
} from '../why.ts';

/** Returns the main cause: the task that uses up the queue's capacity, or else what limits that capacity. */
export function queueCauseOf(queue: ObservedQueue, context: WhyContext): Cause {
  return explainBacklog(queue, constraintOf(queue, context)).main;
}

/**
 * Returns what holds the tasks back. Considers only the queue, its limits, and the pools that serve it. If these
 * explain nothing, the cause is `Unknown`.
 */
export function constraintOf(queue: ObservedQueue, context: WhyContext): Cause {
  const closed = connectionTrouble(queue) ?? pausesOf(queue, context)[0];
  if (closed !== undefined) return closed;
  if (queue.spec.canvases !== undefined)
    return canvasLimitCause(queue) ?? unknownCauseOf("no limit is delaying the queue's canvases");
  const serving = poolsServing(queue, context);
  if (serving === undefined || serving.length === 0) return withoutPools(queue, context);
  const working = serving.filter((pool) => poolBlockerOf(pool, context, queue) === undefined);
  if (working.length > 0) return limitCauseOf(queue) ?? throughputCauseOf(queue, working, context);
  const stops = serving.flatMap((pool) => poolBlockerOf(pool, context, queue) ?? []);
  // Prefers a pool that somebody has stopped, because that is quicker to fix than a broken one.
  return stops.reduce((best, stop) => (best.cause === 'PoolBroken' && stop.cause !== 'PoolBroken' ? stop : best));
}

function limitCauseOf(queue: ObservedQueue): Cause | undefined {
  return throttleCause(queue) ?? keyLimitCause(queue, false) ?? inFlightLimitCause(queue);
}

/** Returns everything that a person must fix before a task of this queue can start. The main cause comes first. */
export function queueBlockersOf(queue: ObservedQueue, context: WhyContext): readonly Cause[] {
  const first = constraintOf(queue, context);
  if (!isBlockingCause(first)) return [];
  const stops = (poolsServing(queue, context) ?? []).map((pool) => poolBlockersOf(pool, context, queue));
  const ofPools = stops.every((each) => each.length > 0) ? stops.flat() : [];
  const all = [first, ...pausesOf(queue, context), ...ofPools];
  // The faults of pools on a broken connection only repeat that cause.
  const isConsequence = ({ root }: Cause): boolean => first.cause === 'ConnectionNotReady' && root !== undefined;
  return all.filter(
    (cause, at) => !isConsequence(cause) && all.findIndex(({ sentence }) => sentence === cause.sentence) === at,
  );
}

/**
 * Returns the faults of the queue's pools that cannot run all their pods. Tasks wait longer for them, even if another
 * pool works.
 */
export function poolFaultsOfQueue(queue: ObservedQueue, context: WhyContext): readonly Cause[] {
  const pools = poolsServing(queue, context) ?? [];
  const faults = [
    ...pools.flatMap((pool) => faultCause(pool, context) ?? []),
    ...pools.flatMap(ejectionCauses),
    ...pools.flatMap(gpuFaultCauses),
  ];
  return faults.filter(({ root }) => root === undefined);
}

/** Returns the TaskQueues that refer to the same queue in the broker. */
function aliasesOf(queue: ObservedQueue, { queues = [] }: WhyContext): readonly ObservedQueue[] {
  return [queue, ...queuesByLocation(queues, [queueLocationOf(queue)])];
}

function poolsServing(queue: ObservedQueue, context: WhyContext): readonly ObservedPool[] | undefined {
  if (context.pools === undefined) return undefined;
  const names = aliasesOf(queue, context).map(({ metadata }) => metadata.name);
  return poolsByQueue(context.pools, names).filter(({ metadata }) => metadata.deletionTimestamp === undefined);
}

function pausesOf(queue: ObservedQueue, context: WhyContext): readonly Cause[] {
  const paused = aliasesOf(queue, context).filter(({ spec }) => spec.paused === true);
  return paused.map(({ metadata }) => ({
    cause: 'QueuePaused',
    sentence: `TaskQueue ${metadata.name} is paused`,
    command: pluginCommand('resume queue/', metadata),
  }));
}

/** The advice for a queue that no worker serves. */
export const unservedQueueAdvice =
  'create a WorkerPool that lists the queue in spec.queues, or start a Celery worker for the queue';

/** Celery workers outside pools may serve a queue, so only a stalled queue counts as unserved. */
function withoutPools(queue: ObservedQueue, context: WhyContext): Cause {
  const { name, namespace } = queue.metadata;
  if (context.firstHand?.isStalled ?? conditionOf(queue, 'Ready')?.reason === 'NoWorkerPool') {
    const [pool, ...others] = poolsThatCouldServe(queue, context);
    const isClear = pool !== undefined && others.length === 0;
    return {
      cause: 'NoWorkerPool',
      sentence: `no WorkerPool serves TaskQueue ${name}: ${unservedQueueAdvice}`,
      command: isClear
        ? appendCommand('workerpools', pool.metadata, 'queues', name)
        : `kubectl arpeggio pools -n ${namespace}`,
    };
  }
  if (context.pools === undefined)
    return limitCauseOf(queue) ?? unknownCauseOf('no information about the WorkerPools is available');
  return unknownCauseOf(`no WorkerPool serves TaskQueue ${name}, but an external Celery worker may be consuming it`);
}

/** Returns the working pools on the queue's connection. */
function poolsThatCouldServe(queue: ObservedQueue, context: WhyContext): readonly ObservedPool[] {
  const { queues = [], pools = [] } = context;
  const sameConnection = new Set(
    queues.filter((each) => each.spec.connection === queue.spec.connection).map((q) => q.metadata.name),
  );
  return pools.filter(
    (pool) => poolBlockerOf(pool, context, queue) === undefined && pool.spec.queues.every((q) => sameConnection.has(q)),
  );
}

/** Returns the cause if some pools can take the tasks, but not fast enough. */
function throughputCauseOf(queue: ObservedQueue, working: readonly ObservedPool[], context: WhyContext): Cause {
  const withFreeSlot = working.find((pool) => poolHasFreeSlot(pool, queue));
  const limit = rateLimitCause(queue, working, withFreeSlot !== undefined) ?? clientLimitCause(queue);
  if (limit !== undefined) return limit;
  if (withFreeSlot !== undefined) return causeDespiteFreeSlot(queue, withFreeSlot);
  const starting = working
    .map((pool) => withSuspect(startingPodsCause(pool, context), pool))
    .find((cause) => cause !== undefined);
  const full = working.flatMap((pool) => fullPoolCause(pool, context) ?? []);
  // A worker's slot stays busy while it tries to store a result.
  const unstored = queue.spec.largeValues === undefined ? undefined : valueStoreProblem(queue);
  const busy = full.length === 0 ? undefined : (unstored ?? full[0]);
  return (
    starting ??
    busy ??
    unknownCauseOf('the WorkerPools of the queue have not reported how many of their slots are busy')
  );
}

function withSuspect(cause: Cause | undefined, pool: ObservedPool): Cause | undefined {
  const suspect = suspectCause(pool);
  return cause && suspect ? { ...cause, sentence: `${cause.sentence}; ${suspect.sentence}` } : cause;
}

function causeDespiteFreeSlot(queue: ObservedQueue, pool: ObservedPool): Cause {
  const { rateOut = '0/m' } = queue.status ?? {};
  const slotsFact = `WorkerPool ${pool.metadata.name} has ${slotsText(pool)}`;
  return (
    keyLimitCause(queue, true) ??
    etaPermitsCause(queue) ??
    (rateOut === '0/m'
      ? unknownCauseOf(slotsFact)
      : { cause: 'Backlog', sentence: `workers are consuming tasks at ${rateOut}, and ${slotsFact}` })
  );
}

export function unknownCauseOf(fact: string): Cause {
  return { cause: 'Unknown', sentence: `the cause is not known; ${fact}` };
}
