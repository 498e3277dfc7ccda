// Defines which Kubernetes resource each of the dashboard's topics watches, and creates the reflector (list and watch)
// that caches its objects as rows.
import type { Log } from '#core/base/log.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import { workerSelector } from '#core/resources/worker-pool/worker-labels.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import type { KubeClient } from '#io/kube/client.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { Reflector } from '#io/kube/reflector.ts';
import { type Resource, resources } from '#io/kube/resource.ts';
import type { Topic } from '../../messages.ts';
import { poolRow } from './pool-row.ts';
import { queueRow } from './queue-row.ts';
import { workerRow } from './worker-row.ts';
import { workflowRow } from './workflow-row.ts';

/** What is cached for an object: its row, as the JSON that is sent to browsers. */
export interface CachedRow extends KubeObject {
  readonly rowText: string;
}

/** The rows of one topic. */
export type RowReflector = Reflector<CachedRow>;

interface Source {
  readonly resource: Resource;
  readonly labelSelector?: string;
  readonly rowOf: (object: KubeObject) => object;
}

/** The source of each topic's rows. A user sees the rows of the resources that they may list. */
export const topicSources: Readonly<Record<Topic, Source>> = {
  workflows: {
    // Rows contain no user-supplied numbers, so the faster parser, which does not preserve their digits, is enough.
    resource: { ...resources.workflows, keepsNumberText: false },
    rowOf: (object) => workflowRow(object as unknown as Workflow),
  },
  queues: { resource: resources.taskQueues, rowOf: (object) => queueRow(object as unknown as TaskQueue) },
  pools: { resource: resources.workerPools, rowOf: (object) => poolRow(object as unknown as WorkerPool) },
  workers: {
    resource: resources.pods,
    labelSelector: workerSelector,
    rowOf: (object) => workerRow(object),
  },
};

export interface ClusterOptions {
  readonly client: KubeClient;
  readonly watchNamespaces: readonly string[];
  readonly log: Log;
}

/**
 * Creates the reflector for one topic. It caches only the row of each object, so 10,000 Workflows need only a few
 * megabytes.
 */
export function createTopicReflector(
  topic: Topic,
  { client, watchNamespaces: namespaces, log }: ClusterOptions,
): RowReflector {
  const { resource, labelSelector, rowOf } = topicSources[topic];
  return new Reflector<CachedRow>({
    client,
    namespaces,
    log,
    scope: { resource, ...(labelSelector === undefined ? {} : { labelSelector }) },
    refine: (object) => {
      const { name, namespace = '', uid = '', resourceVersion = '' } = object.metadata;
      return { metadata: { name, namespace, uid, resourceVersion }, rowText: JSON.stringify(rowOf(object)) };
    },
  });
}
