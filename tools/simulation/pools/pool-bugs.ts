import type { KubeClient, KubeRequest } from '#io/kube/client.ts';
import { collectionPath, objectPath, resources } from '#io/kube/resource.ts';
import type { DepthReader } from '#operator/maintenance/depths/depth-reader.ts';
import type { DepthReading } from '#operator/maintenance/depths/depth-reading.ts';
import { ReleaseGate } from '#operator/controllers/workflow/release-gate.ts';
import { StuckPools } from '#operator/observed/diagnoses/stuck-pools.ts';
import { UnknownTasks } from '#worker/runtime/intake/unknown-tasks.ts';
import type { PlantedBug } from '../bugs/planted-bug.ts';
import type { SeedOptions } from '../runner/run-seed.ts';
import { namespace } from '../world-context.ts';
import type { SwarmConfig } from '../world-config/swarm-config.ts';
import { patchMethod } from '../bugs/patch-method.ts';
import { withNewTasksRollout } from './pool-config.ts';

/**
 * Three images follow each other while four Workflows are applied. No fault here hides an older pod from the operator,
 * so the checker has no allowance.
 */
export const withAppliedReleases: SeedOptions = {
  pools: true,
  kinds: [
    ...([
      'OperatorCrash',
      'TwoLeaders',
      'ApiConflict',
      'ApiFails',
      'ApiThrottles',
      'RequestLost',
      'AnswerLost',
    ] as const),
    ...(['Slow', 'WatchCut', 'PodStartsLate', 'PodEvicted', 'PodPreempted'] as const),
  ],
  swarm: (drawn) => {
    const firstMs = 3_000 + 2 * (drawn.pool?.startMs ?? 0);
    const appliedReleasesAtMs = [firstMs, firstMs + 1_500, firstMs + 6_000];
    const plain = { edits: 0, beside: undefined, rolloutAtMs: undefined, appliedReleasesAtMs };
    const pool = drawn.pool && { ...withNewTasksRollout(drawn.pool), ...plain };
    return { ...drawn, pool, workflows: 4, crowd: undefined, deadlines: 0, cancels: 0, faultsEndMs: firstMs + 10_000 };
  },
};

/** Planted bugs, which the simulation must detect, in how the operator scales worker pools. */
export const poolBugs: Readonly<Record<string, PlantedBug>> = {
  busyKill: {
    what: 'scale-in picks pods itself, without a look at what they run, and deletes them at once',
    within: 200,
    options: { kinds: [], pools: true, swarm: withLongTasks, kube: killing },
  },
  noGrace: {
    what: 'pods have a second to end, whatever drainTimeout says',
    within: 200,
    options: { kinds: [], pools: true, swarm: withLongTasks, kube: withoutGrace },
  },
  blindScaleIn: {
    what: 'Kubernetes is not told which pods have nothing to do, and lets busy ones go',
    within: 200,
    options: { kinds: [], pools: true, swarm: withMixedTasks, kube: withoutCosts },
  },
  hastyScaleIn: {
    what: 'pods go as soon as fewer suffice',
    within: 200,
    options: { kinds: [], pools: true, swarm: withBurst, kube: withoutDelay },
  },
  unboundedScaleOut: {
    what: 'the upper bound is ten times what the spec says',
    within: 200,
    options: { kinds: [], pools: true, swarm: withBurst, kube: withoutMaxReplicas },
  },
  zeroDepths: {
    what: 'depths that could not be read are zero',
    within: 200,
    options: { kinds: ['DepthsRefused', 'RedisOutage'], pools: true, reader: zeroWhenUnknown },
  },
  waitsForHomeless: {
    what: 'a pool whose pods find no node keeps the work that it was given first',
    within: 20,
    options: {
      kinds: ['PoolHomeless'],
      pools: true,
      swarm: withUnschedulablePool,
      spoil: () => patchMethod(StuckPools.prototype, 'get', () => () => undefined),
    },
  },
  newTasksFail: {
    what: 'a worker that does not know a task gives it up, though a new image is about to bring it',
    within: 20,
    options: {
      kinds: [],
      pools: true,
      swarm: withRolloutOfNewTasks,
      spoil: () => patchMethod(UnknownTasks.prototype, 'availabilityOf', () => () => 'Nowhere'),
    },
  },
  startsOnOlderPods: {
    what: 'an applied Workflow starts while pods of the previous release still take tasks',
    within: 20,
    options: {
      ...withAppliedReleases,
      spoil: () => patchMethod(ReleaseGate.prototype, 'delayOf', () => () => Promise.resolve(undefined)),
    },
  },
  oldDepths: {
    what: 'depths that could not be read are those of before',
    within: 200,
    options: { kinds: ['DepthsRefused'], pools: true, swarm: withLongFaults, reader: oldWhenUnknown },
  },
};

/** Pods of the old image claim the tasks that only the new one has. */
function withRolloutOfNewTasks(drawn: SwarmConfig): SwarmConfig {
  return { ...drawn, pool: drawn.pool && withNewTasksRollout(drawn.pool), deadlines: 0, cancels: 0, deletes: 0 };
}

/** All work fits into the pool that gets it first. */
function withUnschedulablePool(drawn: SwarmConfig): SwarmConfig {
  const pool = drawn.pool && {
    ...drawn.pool,
    concurrency: 3,
    tasksPerSlot: 2,
    minReplicas: 0,
    maxReplicas: 4,
    edits: 0,
  };
  return { ...drawn, pool, deadlines: 0, cancels: 0, deletes: 0 };
}

/** More tasks than the pods can take, which finish long before a pod may be removed. */
function withBurst(drawn: SwarmConfig): SwarmConfig {
  const pool = drawn.pool && { ...drawn.pool, minReplicas: 0, maxReplicas: 2, scaleDownDelayMs: 30_000, edits: 0 };
  return { ...drawn, taskMs: 300, pool, size: { ...drawn.size, wide: 20 } };
}

/** Pods are removed soon and tasks are long, so that some scale-downs hit busy pods. */
function withLongTasks(drawn: SwarmConfig): SwarmConfig {
  const pool = drawn.pool && { ...drawn.pool, concurrency: 1, tasksPerSlot: 1, scaleDownDelayMs: 0, drainMs: 30_000 };
  return { ...drawn, taskMs: 5_000, pool };
}

/** Some pods are done long before others. */
function withMixedTasks(drawn: SwarmConfig): SwarmConfig {
  const pool = drawn.pool && { ...drawn.pool, concurrency: 1, tasksPerSlot: 1, scaleDownDelayMs: 0, maxReplicas: 4 };
  return { ...drawn, taskMs: 5_000, pool };
}

/** Faults last long enough that the operator must notice them. */
function withLongFaults(drawn: SwarmConfig): SwarmConfig {
  return { ...drawn, taskMs: 20_000, faultsEndMs: 60_000 };
}

interface ClientInterceptors {
  /** Changes a request before it is sent. */
  readonly asked?: (request: KubeRequest) => KubeRequest | Promise<KubeRequest>;
  /** Changes a response or a watch event of the API server. */
  readonly told?: (text: string) => string;
}

export function clientWith(
  client: KubeClient,
  { asked = (same) => same, told = (same) => same }: ClientInterceptors,
): KubeClient {
  async function* watch(...args: Parameters<KubeClient['watch']>): AsyncGenerator<string, void, undefined> {
    for await (const line of client.watch(...args)) yield told(line);
  }
  const call = async (request: KubeRequest): Promise<string> => told(await client.call(await asked(request)));
  return { call, watch, close: () => client.close() } as unknown as KubeClient;
}

function isApply({ contentType, path }: KubeRequest): boolean {
  return contentType === 'application/apply-patch+yaml' && path.includes('/deployments/');
}

function killing(client: KubeClient): KubeClient {
  let replicas = 0;
  const asked = async (request: KubeRequest): Promise<KubeRequest> => {
    if (!isApply(request)) return request;
    const wanted = (JSON.parse(request.body ?? '') as { spec: { replicas: number } }).spec.replicas;
    const surplus = replicas - wanted;
    replicas = wanted;
    if (surplus > 0) await killSome(client, surplus);
    return request;
  };
  return clientWith(client, { asked });
}

async function killSome(client: KubeClient, count: number): Promise<void> {
  const text = await client.call({ method: 'GET', path: collectionPath(resources.pods, namespace) });
  const { items } = JSON.parse(text) as { items: readonly { metadata: { name: string } }[] };
  for (const { metadata } of items.slice(0, count)) {
    await client.call({ method: 'DELETE', path: objectPath(resources.pods, { namespace, name: metadata.name }) });
  }
}

function withoutCosts(client: KubeClient): KubeClient {
  const cost = /"controller.kubernetes.io\/pod-deletion-cost":/;
  const asked = (request: KubeRequest): KubeRequest => {
    return request.body === undefined ? request : { ...request, body: request.body.replace(cost, '"none":') };
  };
  return clientWith(client, { asked });
}

function withoutGrace(client: KubeClient): KubeClient {
  const grace = /"terminationGracePeriodSeconds":\d+/;
  const asked = (request: KubeRequest): KubeRequest => {
    if (!isApply(request)) return request;
    return { ...request, body: request.body?.replace(grace, '"terminationGracePeriodSeconds":1') ?? '' };
  };
  return clientWith(client, { asked });
}

function withoutDelay(client: KubeClient): KubeClient {
  return clientWith(client, { told: (text) => text.replaceAll(/"scaleDownDelay":"[^"]*"/g, '"scaleDownDelay":"0s"') });
}

function withoutMaxReplicas(client: KubeClient): KubeClient {
  return clientWith(client, { told: (text) => text.replaceAll(/"maxReplicas":(\d+)/g, '"maxReplicas":$10') });
}

function zeroWhenUnknown(read: DepthReader): DepthReader {
  return async (connection, request) => {
    try {
      return await read(connection, request);
    } catch {
      const none = new Map(request.queues.map((queue) => [queue, 0]));
      return { waiting: none, held: none, taken: [], leases: [] };
    }
  };
}

function oldWhenUnknown(read: DepthReader): DepthReader {
  let last: DepthReading | undefined;
  return async (connection, request) => {
    try {
      last = await read(connection, request);
    } catch (error) {
      if (last === undefined) throw error;
    }
    return last;
  };
}
