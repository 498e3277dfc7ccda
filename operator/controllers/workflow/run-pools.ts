// Observes the releases of the WorkerPools whose pods may take the tasks of a Workflow.
import { routingRepresentativesOf } from '#core/runs/canvas/routing-representatives.ts';
import type { PoolReleases } from '#core/pools/releases/older-pods.ts';
import { withoutEmptyKeys } from '#core/resources/validation/empty-keys.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { nameOf } from '#io/kube/object.ts';
import { resources } from '#io/kube/resource.ts';
import { readObject } from '#io/kube/verbs.ts';
import { isOwnedBy } from '../../observed/diagnoses/replica-sets.ts';
import type { Deployment } from '../../observed/observed-objects.ts';
import { poolKeyOf } from '../../observed/reflectors.ts';
import { deletedPoolReleasesOf, poolReleasesOf, type CurrentPool } from '../../observed/releases/pool-releases.ts';
import type { ControllerDeps } from '../controller-deps.ts';
import { withCurrentWorkload } from '../workload/workload-reader.ts';
import type { HomeDeps } from './workflow-home.ts';
import type { PlannedWorkflow } from './workflow-plan.ts';

export type RunPoolsDeps = Pick<ControllerDeps, 'client' | 'config' | 'reflectors' | 'nowMs'> &
  Pick<HomeDeps, 'routesOf'>;

export function cachedPoolReleases(namespace: string, name: string, deps: RunPoolsDeps): PoolReleases | undefined {
  const { reflectors, nowMs } = deps;
  const pool = reflectors.workerPools.get(`${namespace}/${name}`);
  if (pool === undefined || pool.metadata.deletionTimestamp !== undefined)
    return deletedPoolReleasesOf({ namespace, name }, reflectors, nowMs());
  return poolReleasesOf({ pool, deployment: reflectors.deployments.get(`${namespace}/${name}`) }, reflectors, nowMs());
}

/**
 * Reads the pools that serve a queue of the run from the API server, because the cache may lack a change that was made
 * a moment before the Workflow. Deleted pools that still have pods are among them, since their queues are no longer
 * known. Throws `KubeError`.
 */
export async function readPoolReleases(
  namespace: string,
  planned: PlannedWorkflow,
  deps: RunPoolsDeps,
): Promise<PoolReleases[]> {
  const { workerPools, pods } = deps.reflectors;
  const queues = queuesOf(namespace, planned, deps);
  const serving = workerPools.group(namespace).filter(({ spec }) => spec.queues.some((queue) => queues.has(queue)));
  const read = await Promise.all(serving.map(({ metadata }) => readPool(namespace, metadata.name, deps)));
  const deleted = [...new Set(pods.group(namespace).map(poolKeyOf))]
    .filter((key) => workerPools.get(key) === undefined)
    .map((key) => cachedPoolReleases(namespace, nameOf(key).name, deps));
  const all = [...read, ...deleted].filter((each) => each !== undefined);
  return all.filter(({ pool }, at) => at === all.findIndex((each) => each.pool === pool));
}

/** The pool's own Deployment is read last, because it gets a followed restart before the pool's status does. */
async function readPool(namespace: string, name: string, deps: RunPoolsDeps): Promise<PoolReleases | undefined> {
  const { client, reflectors, nowMs } = deps;
  const pool = await readObject<WorkerPool>(client, resources.workerPools, { namespace, name });
  if (pool === undefined || pool.metadata.deletionTimestamp !== undefined)
    return deletedPoolReleasesOf({ namespace, name }, reflectors, nowMs());
  const deployment = await readObject<Deployment>(client, resources.deployments, { namespace, name });
  const current = await withCurrentWorkload({ ...pool, spec: withoutEmptyKeys(pool.spec) }, deployment, deps);
  const releases = poolReleasesOf({ ...current, deployment }, reflectors, nowMs());
  return withUnseenPods(releases, { pool, deployment }, reflectors.pods.group(`${namespace}/${name}`).length);
}

/**
 * Adds a pod of an unknown release while a lagging cache may hide an older one: the cache of pods has fewer than the
 * Deployment counts, or the Deployment may yet be created from an earlier spec. A list of pods would be too large.
 */
function withUnseenPods(releases: PoolReleases, { pool, deployment }: CurrentPool, cachedPods: number): PoolReleases {
  const { generation } = pool.metadata;
  const isLagging =
    deployment === undefined
      ? generation > 1 && pool.status?.observedGeneration !== generation
      : isOwnedBy(deployment, pool) && cachedPods < (deployment.status?.replicas ?? 0);
  return isLagging ? { ...releases, pods: [...releases.pods, { release: 'unknown', isReady: false }] } : releases;
}

/** The TaskQueues of the run's tasks, retries and handlers. */
function queuesOf(namespace: string, { plan, spec }: PlannedWorkflow, { routesOf }: RunPoolsDeps): ReadonlySet<string> {
  const queues = new Set<string>();
  for (const index of new Set(routingRepresentativesOf(plan))) {
    const step = plan.steps[index];
    if (step?.kind !== 'Task') continue;
    for (const queue of new Set([step.queue, step.retry?.escalateTo ?? step.queue])) {
      const route = routesOf(namespace).find({ task: step.task, queue, defaultQueue: spec.defaultQueue });
      if ('queue' in route) queues.add(route.queue.name);
    }
  }
  return queues;
}
