// Serves the QueueTrend and PoolTrend resources of the data API (`kubectl get queuetrend NAME`): the per-minute metrics
// of a TaskQueue or a WorkerPool for the last day, read from Redis.
import { showTrend, trendColumns, type Trend } from '#core/queues/contents/show-trend.ts';
import { toOpenApiSchema } from '#core/resources/crd/open-api-schema.ts';
import type { ObjectMetadata } from '#core/resources/object-metadata.ts';
import { poolTrendSchema, queueTrendSchema } from '#core/resources/queue-contents/trend.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { poolMeasures, queueMeasures, type Measure, type Sample } from '#core/reports/trend-measures.ts';
import { minuteMs } from '#core/reports/trend-codec.ts';
import type { KubeClient } from '#io/kube/client.ts';
import { resources } from '#io/kube/resource.ts';
import { readObject } from '#io/kube/verbs.ts';
import { TrendStore } from '#io/trends/trend-store.ts';
import { ApiFailure } from '../serving/api-failure.ts';
import type { QueueGateway } from './queue-gateway.ts';
import type { ObjectRef, ServedResource } from './served-resource.ts';

/** An object that has a trend, and the TaskQueue whose connection stores it. */
interface Subject {
  readonly metadata: ObjectMetadata;
  readonly taskQueue: TaskQueue | undefined;
}

interface TrendKind extends Pick<ServedResource<Trend>, 'kind' | 'schema' | 'columns'> {
  readonly measures: readonly Measure[];
  readonly find: (ref: ObjectRef) => Promise<Subject | undefined>;
}

/** Returns both resources. */
export function trendResources(client: KubeClient, gateway: QueueGateway): readonly ServedResource<Trend>[] {
  return [
    trendResource(gateway, {
      kind: 'QueueTrend',
      schema: toOpenApiSchema(queueTrendSchema),
      columns: trendColumns('waiting'),
      measures: queueMeasures,
      find: async ({ namespace, name }) => {
        const taskQueue = await gateway.find(namespace, name);
        return taskQueue && { metadata: taskQueue.metadata, taskQueue };
      },
    }),
    trendResource(gateway, {
      kind: 'PoolTrend',
      schema: toOpenApiSchema(poolTrendSchema),
      columns: trendColumns('desired'),
      measures: poolMeasures,
      find: (ref) => findPool(client, gateway, ref),
    }),
  ];
}

async function findPool(client: KubeClient, gateway: QueueGateway, ref: ObjectRef): Promise<Subject | undefined> {
  if (!(await gateway.mayShow(ref.namespace))) return undefined;
  const pool = await readObject<WorkerPool>(client, resources.workerPools, ref);
  for (const name of pool?.spec.queues ?? []) {
    const taskQueue = await gateway.find(ref.namespace, name);
    if (pool !== undefined && taskQueue !== undefined) return { metadata: pool.metadata, taskQueue };
  }
  return pool && { metadata: pool.metadata, taskQueue: undefined };
}

function trendResource(gateway: QueueGateway, { measures, find, ...described }: TrendKind): ServedResource<Trend> {
  const { kind } = described;
  const singular = kind.toLowerCase();
  return {
    ...described,
    singular,
    plural: `${singular}s`,
    shortNames: [],
    // There is no list, because it would have 1,440 points for each of perhaps a thousand queues.
    verbs: ['get'],
    list: () => Promise.resolve({ items: [], warnings: [] }),
    get: async (ref) => {
      const subject = await find(ref);
      return subject && showTrend(subject.metadata, { kind, measures, samples: await samplesOf(gateway, subject) });
    },
  };
}

async function samplesOf(
  gateway: QueueGateway,
  { metadata, taskQueue }: Subject,
): Promise<ReadonlyMap<number, Sample>> {
  if (taskQueue === undefined) return new Map();
  const opened = await gateway.open(taskQueue);
  if (!opened.ok) throw new ApiFailure('ServiceUnavailable', opened.error);
  return new TrendStore(opened.value.connection).read(metadata.uid, Math.floor(Date.now() / minuteMs));
}
