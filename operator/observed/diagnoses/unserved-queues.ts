// Checks whether any WorkerPool serves a queue in the broker.
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import type { ConnectionRef } from '../../connections/connection-state.ts';
import type { Reflectors } from '../reflectors.ts';
import { isLive, queuesOnWire } from '../task-queues.ts';
import { poolsNaming } from '../serving-pools.ts';

interface BrokerQueueRef {
  readonly ref: ConnectionRef;
  readonly queueName: string;
}

/**
 * The TaskQueues with this broker name if no WorkerPool serves any of them, otherwise none. Celery workers outside of
 * pools may still take the messages.
 */
export function unservedTaskQueues(
  reflectors: Pick<Reflectors, 'taskQueues' | 'workerPools'>,
  brokerQueue: BrokerQueueRef,
): readonly string[] {
  const names = namesOf(reflectors, brokerQueue);
  return poolsServing(reflectors, brokerQueue, names).length > 0 ? [] : names;
}

export function isServedByPool(
  reflectors: Pick<Reflectors, 'taskQueues' | 'workerPools'>,
  brokerQueue: BrokerQueueRef,
): boolean {
  return poolsServing(reflectors, brokerQueue, namesOf(reflectors, brokerQueue)).length > 0;
}

function namesOf(reflectors: Pick<Reflectors, 'taskQueues'>, { ref, queueName }: BrokerQueueRef): readonly string[] {
  return queuesOnWire(reflectors, ref, queueName).map(({ metadata }) => metadata.name);
}

function poolsServing(
  reflectors: Pick<Reflectors, 'workerPools'>,
  { ref }: BrokerQueueRef,
  names: readonly string[],
): readonly WorkerPool[] {
  return poolsNaming(reflectors, ref.namespace, names).filter(isLive);
}
