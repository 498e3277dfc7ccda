// Groups the workers of a queue by pod template, since pods of one template have the same tasks. When a worker does not
// know a task, the operator compares these groups to decide whether another one may know it.
import { findMainContainer } from '#core/resources/worker-pool/worker-labels.ts';
import { type WorkerGroup, mayKnowTask } from '#core/queues/routing/task-availability.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { keyOf } from '#io/kube/object.ts';
import type { UnknownTaskReport } from '#io/brokers/broker-depths.ts';
import type { ConnectionRef } from '../../connections/connection-state.ts';
import type { Deployment, Pod } from '../observed-objects.ts';
import { isLivePod } from './pod-facts.ts';
import { resolvePoolQueues } from '../pool-queues.ts';
import type { Reflectors } from '../reflectors.ts';

export interface WorkerGroupDeps {
  readonly reflectors: Pick<Reflectors, 'workerPools' | 'taskQueues' | 'deployments' | 'pods'>;
  /** The image for pools that name none. */
  readonly defaultImage: string;
}

/** A query about the workers of a queue, by its broker name. */
export interface WorkerGroupQuery {
  readonly queue: string;
  /** UIDs of the pods whose workers do not know the task in question. */
  readonly refusedBy: ReadonlySet<string>;
}

/** Pods from the same template, whose workers therefore know the same tasks. */
interface PodGroup extends Omit<WorkerGroup, 'hasRefused'> {
  readonly podUids: readonly string[];
}

/**
 * Returns a function that lists the worker groups of a queue, including those that its pools are about to start. It is
 * a snapshot: it examines each queue once, and can be called any number of times.
 */
export function workerGroupsOn(
  ref: ConnectionRef,
  deps: WorkerGroupDeps,
): (query: WorkerGroupQuery) => readonly WorkerGroup[] {
  const known = new Map<string, readonly PodGroup[]>();
  return ({ queue, refusedBy }) => {
    const podGroups = known.getOrInsertComputed(queue, () => podGroupsOf(ref, queue, deps));
    return podGroups.map(({ pool, image, podUids }) => {
      return { pool, image, hasRefused: podUids.some((uid) => refusedBy.has(uid)) };
    });
  };
}

function podGroupsOf(
  ref: ConnectionRef,
  queue: string,
  { reflectors, defaultImage }: WorkerGroupDeps,
): readonly PodGroup[] {
  const { workerPools, deployments, pods } = reflectors;
  return workerPools.group(ref.namespace).flatMap((pool) => {
    const isServing = queuesServed(pool, ref, reflectors).includes(queue);
    if (!isServing || pool.metadata.deletionTimestamp !== undefined) return [];
    const key = keyOf(pool);
    const existing = existingPodGroups(key, pods.group(key));
    if (!canHavePods(pool) || (existing.length > 0 && !isSpecPending(pool, deployments.get(key)))) return existing;
    return [...existing, { pool: key, image: pool.spec.image ?? defaultImage, podUids: [] }];
  });
}

/** The broker names of the queues that the pool serves on this connection. */
export function queuesServed(
  pool: WorkerPool,
  ref: ConnectionRef,
  { taskQueues }: WorkerGroupDeps['reflectors'],
): readonly string[] {
  const served = resolvePoolQueues(pool, (name) => taskQueues.get(`${ref.namespace}/${name}`));
  return served.ok && served.value.ref.name === ref.name ? served.value.queueNames : [];
}

/** Whether this pool's workers may know a task that other workers of one of its queues have reported as unknown. */
export function mayKnowUnknownTask(
  pool: WorkerPool,
  { ref, reports }: { readonly ref: ConnectionRef; readonly reports: readonly UnknownTaskReport[] },
  deps: WorkerGroupDeps,
): boolean {
  const key = keyOf(pool);
  const served = new Set(queuesServed(pool, ref, deps.reflectors));
  const refusals = new Map<string, WorkerGroupQuery & { readonly refusedBy: Set<string> }>();
  for (const { queue, task, podUid } of reports) {
    if (!served.has(queue)) continue;
    const refusalKey = `${queue}\n${task}`;
    const refusal = refusals.getOrInsertComputed(refusalKey, () => ({ queue, refusedBy: new Set() }));
    refusal.refusedBy.add(podUid);
  }
  const groupsOf = workerGroupsOn(ref, deps);
  return [...refusals.values()].some((refusal) => {
    const groups = groupsOf(refusal);
    return groups.some((group) => group.pool === key && mayKnowTask(group, groups));
  });
}

function existingPodGroups(pool: string, pods: readonly Pod[]): readonly PodGroup[] {
  const byTemplate = Map.groupBy(pods.filter(isLivePod), ({ metadata }) => metadata.labels?.['pod-template-hash']);
  return [...byTemplate.values()].map((all) => {
    return { pool, image: imageOf(all[0]), podUids: all.flatMap(({ metadata }) => metadata.uid ?? []) };
  });
}

export function imageOf(pod: Pod | undefined): string {
  return findMainContainer({ ...pod?.metadata }, pod?.spec?.containers)?.image ?? '';
}

/** False if the spec of the pool allows no pods. */
export function canHavePods({ spec }: WorkerPool): boolean {
  return spec.paused !== true && (spec.autoscaling?.maxReplicas ?? spec.replicas ?? 1) > 0;
}

/**
 * Whether the pods may be older than the pool's spec: the operator or the cluster's Deployment controller has not
 * handled the newest spec yet.
 */
export function isSpecPending({ metadata, status }: WorkerPool, deployment: Deployment | undefined): boolean {
  if (status?.observedGeneration !== metadata.generation || deployment === undefined) return true;
  return (deployment.status?.observedGeneration ?? 0) < (deployment.metadata.generation ?? 0);
}
