// Part of `kubectl arpeggio doctor`: reports stray queues, which are queues in the broker that have waiting tasks but
// no TaskQueue.
import { strayBacklogName, strayLabel, type Backlog } from '#core/queues/contents/show-backlog.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { whyStray } from '#core/reports/why/queues/why-stray.ts';
import { conditionOf } from '#core/reports/why/why.ts';
import { findCause } from '#core/reports/why/status-causes.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { listObjects } from '#io/kube/list.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { kinds, listAll } from '../find-objects.ts';
import { isSet, type Invocation } from '../invocation.ts';
import { backlogs as resource } from '../fleet/read-keys.ts';
import type { Finding } from './finding.ts';

type StrayBacklog = Backlog & KubeObject;

interface NamedQueue {
  readonly namespace: string;
  readonly queueName: string;
}

/** Each costs a request to the data API. */
const maxAskedByName = 20;

/**
 * A stray queue is `Bad` if its tasks are meant for a pool: the pool's app names the queue, or its name looks like a
 * misspelt TaskQueue. Any other may belong to another app, or hold the dead letters of RabbitMQ.
 */
export async function strayQueueFindings(call: Invocation): Promise<readonly Finding[]> {
  const isAllNamespaces = isSet(call, 'allNamespaces');
  const [listed, pools, queues] = await Promise.all([
    listStrays(call, isAllNamespaces ? {} : { namespace: call.cluster.namespace }),
    listAll<WorkerPool>(call, kinds.pool).catch(noneIfKubeError),
    listAll<TaskQueue>(call, kinds.queue).catch(noneIfKubeError),
  ]);
  const named = queuesNamedByApps(pools);
  const unlisted = [...named.values()].filter(({ namespace }) => hasUnlistedQueues(queues, namespace));
  const asked = unlisted
    .slice(0, maxAskedByName)
    .map(({ namespace, queueName }) =>
      listStrays(call, { namespace, fieldSelector: `metadata.name=${strayBacklogName(queueName)}` }),
    );
  const strays = new Map(
    [listed, ...(await Promise.all(asked))]
      .flat()
      .map((each) => [keyOf(each.metadata.namespace, each.queueName), each]),
  );
  return [...strays].flatMap(([key, { metadata, queueName, stray }]): Finding[] => {
    if (stray === undefined) return [];
    const about = `queue ${queueName}${isAllNamespaces ? ` in ${metadata.namespace}` : ''}`;
    const isForPool = named.has(key) || (stray.nearest !== undefined && stray.countOnly !== true);
    return [{ about, state: isForPool ? 'Bad' : 'Note', ...whyStray(queueName, stray, metadata.namespace) }];
  });
}

function listStrays(
  { cluster, signal }: Invocation,
  scope: { readonly namespace?: string; readonly fieldSelector?: string },
): Promise<readonly StrayBacklog[]> {
  const listing = listObjects<StrayBacklog>(cluster.client, { resource, labelSelector: strayLabel, ...scope }, signal);
  return listing.then(({ objects }) => objects, noneIfKubeError);
}

function queuesNamedByApps(pools: readonly WorkerPool[]): ReadonlyMap<string, NamedQueue> {
  const named = pools.flatMap((pool) => {
    const { namespace } = pool.metadata;
    const names = findCause(conditionOf(pool, 'SettingsSafe'), 'QueueMissing')?.queues ?? [];
    return names.map((queueName) => [keyOf(namespace, queueName), { namespace, queueName }] as const);
  });
  return new Map(named);
}

/** Without its management API, RabbitMQ reports only a queue that it is asked for by name. */
function hasUnlistedQueues(queues: readonly TaskQueue[], namespace: string): boolean {
  return queues.some(
    (queue) => queue.metadata.namespace === namespace && conditionOf(queue, 'MessagesKept')?.status === 'Unknown',
  );
}

function keyOf(namespace: string, queueName: string): string {
  return `${namespace}/${queueName}`;
}

/** Other checks report such an error. */
function noneIfKubeError(error: unknown): readonly never[] {
  if (isKubeError(error)) return [];
  throw error;
}
