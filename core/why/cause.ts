// Diagnoses why the tasks that wait in a TaskQueue do not start: a broken connection, a pause, a limit, or pools that
// are missing, broken or full. `kubectl arpeggio why`, the dashboard and the status of a Workflow all use this one
// diagnosis.
import { inFlightLimit, etaPermitsCause, rateLimit } from './queue-limits.ts';
import { canvasBound } from './canvas-bound.ts';
import { appendCommand, pluginCommand } from './commands.ts';
import { keyHold } from './key-waits.ts';
import { queueLocationOf, poolsByQueue, queuesByLocation } from './look-up.ts';
import { faultCause, poolStop, poolStops } from './pool-stop.ts';
import { fullPool, poolHasFreeSlot, slotsText, startingPods } from './pool-room.ts';
import { connectionTrouble, valueStoreTrouble } from './queue-trouble.ts';
import { conditionOf, holdsUp, type Cause, type PoolSeen, type QueueSeen, type Surroundings } from './why.ts';

/**
 * Returns the main cause. Considers only the queue, its limits, and the pools that serve it. If these explain nothing,
 * the cause is `Unknown`.
 */
export function causeIn(queue: QueueSeen, around: Surroundings): Cause {
  const closed = connectionTrouble(queue) ?? pausesOf(queue, around)[0];
  if (closed !== undefined) return closed;
  if (queue.spec.canvases !== undefined) return canvasBound(queue) ?? unknown('no bound holds its canvases back');
  const serving = poolsServing(queue, around);
  if (serving === undefined || serving.length === 0) return withoutPools(queue, around);
  const able = serving.filter((pool) => poolStop(pool, around, queue) === undefined);
  if (able.length > 0) return keyHold(queue, false) ?? inFlightLimit(queue) ?? paceOf(queue, able, around);
  const stops = serving.flatMap((pool) => poolStop(pool, around, queue) ?? []);
  // Prefers a pool that somebody has stopped, because that is quicker to fix than a broken one.
  return stops.reduce((best, stop) => (best.cause === 'PoolBroken' && stop.cause !== 'PoolBroken' ? stop : best));
}

/** Returns everything that a person must fix before a task of this queue can start. The main cause comes first. */
export function blockersIn(queue: QueueSeen, around: Surroundings): readonly Cause[] {
  const first = causeIn(queue, around);
  if (!holdsUp(first)) return [];
  const stops = (poolsServing(queue, around) ?? []).map((pool) => poolStops(pool, around, queue));
  const ofPools = stops.every((each) => each.length > 0) ? stops.flat() : [];
  const all = [first, ...pausesOf(queue, around), ...ofPools];
  // The faults of pools on a broken connection only repeat that cause.
  const isEcho = ({ root }: Cause): boolean => first.cause === 'ConnectionNotReady' && root !== undefined;
  return all.filter(
    (cause, at) => !isEcho(cause) && all.findIndex(({ sentence }) => sentence === cause.sentence) === at,
  );
}

/**
 * Returns the faults of the queue's pools that cannot run all their pods. Tasks wait longer for them, even if another
 * pool works.
 */
export function faultsBehind(queue: QueueSeen, around: Surroundings): readonly Cause[] {
  const faults = (poolsServing(queue, around) ?? []).flatMap((pool) => faultCause(pool, around) ?? []);
  return faults.filter(({ root }) => root === undefined);
}

/** Returns the TaskQueues that refer to the same queue in the broker. */
function namesakesOf(queue: QueueSeen, { queues = [] }: Surroundings): readonly QueueSeen[] {
  return [queue, ...queuesByLocation(queues, [queueLocationOf(queue)])];
}

function poolsServing(queue: QueueSeen, around: Surroundings): readonly PoolSeen[] | undefined {
  if (around.pools === undefined) return undefined;
  const names = namesakesOf(queue, around).map(({ metadata }) => metadata.name);
  return poolsByQueue(around.pools, names).filter(({ metadata }) => metadata.deletionTimestamp === undefined);
}

function pausesOf(queue: QueueSeen, around: Surroundings): readonly Cause[] {
  const paused = namesakesOf(queue, around).filter(({ spec }) => spec.paused === true);
  return paused.map(({ metadata }) => ({
    cause: 'QueuePaused',
    sentence: `TaskQueue ${metadata.name} is paused`,
    command: pluginCommand('resume queue/', metadata),
  }));
}

/** The advice for a queue that no worker serves. */
export const wayToServe = 'make one whose spec.queues names it, or start a Celery worker for it';

/** Celery workers outside pools may serve a queue, so only a stalled queue counts as unserved. */
function withoutPools(queue: QueueSeen, around: Surroundings): Cause {
  const { name, namespace } = queue.metadata;
  if (around.firstHand?.isStalled ?? conditionOf(queue, 'Ready')?.reason === 'NoWorkerPool') {
    const [pool, ...others] = poolsThatCouldServe(queue, around);
    const isClear = pool !== undefined && others.length === 0;
    return {
      cause: 'NoWorkerPool',
      sentence: `no WorkerPool serves TaskQueue ${name}: ${wayToServe}`,
      command: isClear
        ? appendCommand('workerpools', pool.metadata, 'queues', name)
        : `kubectl arpeggio pools -n ${namespace}`,
    };
  }
  if (around.pools === undefined)
    return keyHold(queue, false) ?? inFlightLimit(queue) ?? unknown('no WorkerPool can be seen');
  return unknown(`no WorkerPool serves TaskQueue ${name}, but a Celery worker outside of pools may`);
}

/** Returns the working pools on the queue's connection. */
function poolsThatCouldServe(queue: QueueSeen, around: Surroundings): readonly PoolSeen[] {
  const { queues = [], pools = [] } = around;
  const near = new Set(
    queues.filter((each) => each.spec.connection === queue.spec.connection).map((q) => q.metadata.name),
  );
  return pools.filter(
    (pool) => poolStop(pool, around, queue) === undefined && pool.spec.queues.every((q) => near.has(q)),
  );
}

/** Returns the cause if some pools can take the tasks, but not fast enough. */
function paceOf(queue: QueueSeen, able: readonly PoolSeen[], around: Surroundings): Cause {
  const roomy = able.find((pool) => poolHasFreeSlot(pool, queue));
  const limit = rateLimit(queue, able, roomy !== undefined);
  if (limit !== undefined) return limit;
  if (roomy !== undefined) return causeDespiteFreeSlot(queue, roomy);
  const starting = able.map((pool) => startingPods(pool, around)).find((cause) => cause !== undefined);
  const full = able.flatMap((pool) => fullPool(pool, around) ?? []);
  // A worker's slot stays busy while it tries to store a result.
  const busy = full.length === 0 ? undefined : (valueStoreTrouble(queue) ?? full[0]);
  return starting ?? busy ?? unknown('its pools have not reported their slots');
}

function causeDespiteFreeSlot(queue: QueueSeen, pool: PoolSeen): Cause {
  const { rateOut = '0/m' } = queue.status ?? {};
  const slotsFact = `WorkerPool ${pool.metadata.name} has ${slotsText(pool)}`;
  return (
    keyHold(queue, true) ??
    etaPermitsCause(queue) ??
    (rateOut === '0/m' ? unknown(slotsFact) : { cause: 'Backlog', sentence: `workers take ${rateOut}, and ${slotsFact}` })
  );
}

export function unknown(fact: string): Cause {
  return { cause: 'Unknown', sentence: `the cause is not known; ${fact}` };
}
