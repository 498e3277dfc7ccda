// Builds the requests with which a simulated user creates and edits the TaskQueues and WorkerPools of a world.
import { apiVersion } from '#core/resources/api-group.ts';
import { collectionPath, objectPath, resources } from '#io/kube/resource.ts';
import type { KubeRequest } from '#io/kube/client.ts';
import { defaultQueueName } from '../queue-names.ts';
import { namespace } from '../world-context.ts';
import type { PoolSwarmConfig } from './pool-config.ts';
import type { QueueLimits } from './queue-limits.ts';
import { queuesOf } from './queue-weights.ts';

export const poolName = 'pool';
/** Another pool of the same queue. It gets the work first, but no node accepts its pods. */
export const unschedulablePoolName = 'homeless';
/** Another pool of the same queue that does run pods. */
export const secondPoolName = 'beside';

/** The API paths of the objects that belong to a pool. */
export const collectionPaths = {
  queues: collectionPath(resources.taskQueues),
  pools: collectionPath(resources.workerPools),
  deployments: collectionPath(resources.deployments),
  pods: collectionPath(resources.pods),
} as const;

/** Creates a queue, with the defaults that the API server would fill in. */
export function queueCreation(name: string, connection: string, limits: QueueLimits): KubeRequest {
  const metadata = { name, namespace };
  return creation('taskQueues', { apiVersion, kind: 'TaskQueue', metadata, spec: { connection, ...limits } });
}

export function autoscalingOf(pool: PoolSwarmConfig): Pick<PoolSwarmConfig, 'minReplicas' | 'maxReplicas'> {
  const { tasksPerSlot, minReplicas, maxReplicas, scaleDownDelayMs, idleTimeoutMs } = pool;
  const idle = idleTimeoutMs === 0 ? {} : { idleTimeout: seconds(idleTimeoutMs) };
  const ahead = pool.startAheadMs === undefined ? {} : { startAhead: seconds(pool.startAheadMs) };
  const { adaptiveWaitMs } = pool;
  const policy = adaptiveWaitMs === undefined ? {} : { policy: 'Adaptive', targetWait: seconds(adaptiveWaitMs) };
  const pace = { tasksPerSlot, scaleDownDelay: seconds(scaleDownDelayMs) };
  return { minReplicas, maxReplicas, ...pace, ...idle, ...ahead, ...policy };
}

/** Creates a pool, with the defaults that the API server would fill in. */
export function poolCreation(pool: PoolSwarmConfig, name = poolName, preference = 0): KubeRequest {
  const { concurrency, drainMs } = pool;
  const spec = {
    queues: [...queuesOf(pool).keys()],
    runtime: 'TypeScript',
    concurrency,
    autoscaling: autoscalingOf(pool),
    drainTimeout: seconds(drainMs),
    ...(preference === 0 ? {} : { preference }),
  };
  return creation('workerPools', { apiVersion, kind: 'WorkerPool', metadata: { name, namespace }, spec });
}

/** Replaces all limits of the default queue, and leaves its weight unchanged. */
export function queueEdit(limits: QueueLimits): KubeRequest {
  const none = { maxInFlight: null, rateLimit: null };
  const perKey = limits.perKey === undefined ? null : { ...none, ...limits.perKey };
  const spec = { ...none, paused: null, unique: null, ...limits, perKey };
  return edit('taskQueues', defaultQueueName, spec);
}

/** The fields of a pool that the user edits. */
interface PoolChange {
  readonly autoscaling?: Pick<PoolSwarmConfig, 'minReplicas' | 'maxReplicas'> | null;
  readonly replicas?: number | null;
  readonly image?: string | undefined;
  readonly paused?: boolean;
}

export function poolEdit(spec: PoolChange): KubeRequest {
  return edit('workerPools', poolName, spec);
}

function edit(plural: 'taskQueues' | 'workerPools', name: string, spec: object): KubeRequest {
  const path = objectPath(resources[plural], { namespace, name });
  const body = JSON.stringify({ spec });
  return { method: 'PATCH', path, body, contentType: 'application/merge-patch+json' };
}

function creation(plural: 'taskQueues' | 'workerPools', object: object): KubeRequest {
  return { method: 'POST', path: collectionPath(resources[plural], namespace), body: JSON.stringify(object) };
}

function seconds(ms: number): string {
  return `${ms / 1_000}s`;
}
