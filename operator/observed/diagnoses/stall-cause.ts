// Diagnoses why no worker takes messages from a stalled queue, such as that it is paused, has no WorkerPool, or its
// pool is stuck. The status of the TaskQueue and of its Workflows shows the cause.
import { queueBlockersOf } from '#core/reports/why/queues/queue-cause.ts';
import { faultInConditions } from '#core/reports/why/pools/pool-blockers.ts';
import type { QueueCause } from '#core/reports/why/runs/cause-in-status.ts';
import { combineWhys } from '#core/reports/why/combine-explanations.ts';
import { type PoolFault, type ObservedPool } from '#core/reports/why/why.ts';
import { keyOf } from '#io/kube/object.ts';
import type { StalledQueue } from '../../maintenance/depths/stalled-queues.ts';
import type { Reflectors } from '../reflectors.ts';
import { queuesOnWire } from '../task-queues.ts';
import { poolsNaming } from '../serving-pools.ts';
import type { StuckPools } from './stuck-pools.ts';

interface Sources {
  readonly reflectors: Pick<Reflectors, 'taskQueues' | 'workerPools'>;
  readonly stuckPools: Pick<StuckPools, 'get'>;
}

/**
 * Returns the cause only if a person has to act. It ignores the counts and conditions in the queue's status, because
 * other causes change too often for a status that is rarely written.
 */
export function causeOfStall({ reflectors, stuckPools }: Sources, stalledQueue: StalledQueue): QueueCause | undefined {
  const queues = queuesOnWire(reflectors, stalledQueue.ref, stalledQueue.queueName);
  const queue = queues.find(({ spec }) => spec.paused === true) ?? queues[0];
  if (queue === undefined) return undefined;
  const names = queues.map(({ metadata }) => metadata.name);
  const pools = poolsNaming(reflectors, stalledQueue.ref.namespace, names);
  const firstHand = { isStalled: true, faultOf: (pool: ObservedPool) => faultOf(pool, stuckPools) };
  const cause = combineWhys(
    queueBlockersOf({ metadata: queue.metadata, spec: queue.spec }, { queues, pools, firstHand }),
  );
  const broken = pools.find(({ metadata }) => cause?.cause === 'PoolBroken' && metadata.name === cause.pool);
  const fault = broken && faultOf(broken, stuckPools);
  return cause && { ...cause, queue: queue.metadata.name, ...(fault && { poolReason: fault.reason }) };
}

/** With these problems a pool gets no Deployment, so no pod can show that it is stuck. */
const specProblemReasons: ReadonlySet<string | undefined> = new Set([
  'QueueNotFound',
  'QueuesWithDifferentConnections',
]);

/** A pod that pulls a large image is no fault. One that fits no node is, as soon as its tasks have stalled. */
function faultOf(pool: ObservedPool, stuckPools: Sources['stuckPools']): PoolFault | undefined {
  const shown = faultInConditions(pool);
  if (specProblemReasons.has(shown?.reason)) return shown;
  const stuck = stuckPools.get(keyOf(pool));
  if (stuck !== undefined) return stuck.isStarting === true ? undefined : stuck;
  return shown?.reason === 'Unschedulable' && shown.running === 0 ? shown : undefined;
}
