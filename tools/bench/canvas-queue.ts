// Creates a temporary canvas queue, and clients that send to it, for the benchmark rows that measure sent canvases.
import { Redis } from 'ioredis';
import type { DirectRule } from '#core/runs/worker-driven/direct-rule.ts';
import { takesCanvases } from '#core/queues/traffic/traffic-rules.ts';
import { BrokerKeys } from '#io/brokers/broker-keys.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { collectionPath, resources } from '#io/kube/resource.ts';
import type * as ClientApi from '../../sdk/client-api.ts';
import { plainConnection, withBroker } from '../../test/support/connection.ts';
import { brokerAddressOf } from '../../test/support/redis/clients.ts';
import { until } from '../cluster/kube-api.ts';
import { importMeasured } from './baseline.ts';
import { benchQueue, type Bench, type BenchNamespace } from './bench.ts';
import { poolQueue, poolQueueInRedis } from './celery-pool.ts';
import { forEachConcurrently } from './for-each-concurrently.ts';
import type { ChainClient } from './time-chains.ts';
import { rowTimeoutMs } from './size.ts';

/** Long enough that no run is promoted to a Workflow, however slow the machine is. */
const withoutPromotion: object = { workflowAfter: '1h' };

/** Creates a canvas queue, waits until clients can send to it, calls `use`, and deletes the queue. */
export async function withCanvasQueue<T>(
  target: BenchNamespace,
  name: string,
  use: () => Promise<T>,
  canvases = withoutPromotion,
): Promise<T> {
  const { api, namespace, options, redisUrl, amqpUrl } = target;
  await namespace.create('TaskQueue', name, { canvases });
  const keys = new BrokerKeys(brokerAddressOf(withBroker(plainConnection(redisUrl), amqpUrl)).prefix);
  const redis = new Redis(redisUrl);
  try {
    await until(`clients see that ${name} takes canvases`, rowTimeoutMs(options), async () =>
      takesCanvases((await redis.hget(keys.traffic, name)) ?? ''),
    );
    const isWorkerDriven = 'workflowAfter' in canvases && !('driver' in canvases && canvases.driver === 'Operator');
    const expected = isWorkerDriven ? await queuesWithWorkers(target) : [];
    await until(`clients of ${name} may send to the workers`, rowTimeoutMs(options), async () => {
      const { queues = {} } = JSON.parse(
        (await redis.hget(keys.directRule(name), 'rule')) ?? '{}',
      ) as Partial<DirectRule>;
      return expected.every((queue) => queue in queues);
    });
    return await use();
  } finally {
    redis.disconnect();
    await api.expect('DELETE', `${collectionPath(resources.taskQueues, namespace.name)}/${name}`);
  }
}

async function queuesWithWorkers({ api, namespace }: BenchNamespace): Promise<readonly string[]> {
  const { status } = await api.call('GET', `${collectionPath(resources.taskQueues, namespace.name)}/${poolQueue}`);
  return status === 200 ? [benchQueue, poolQueueInRedis] : [benchQueue];
}

/** Like `withCanvasQueue`, and passes `use` an `arpeggio/client` for the queue. */
export function withClient<T>(
  bench: Bench,
  canvasQueue: string,
  use: (client: ClientApi.Client, api: typeof ClientApi) => Promise<T>,
  canvases = withoutPromotion,
): Promise<T> {
  const useClient = async (): Promise<T> => {
    const api = await importMeasured<typeof ClientApi>(bench.options, 'sdk/client-api.ts');
    const client = new api.Client({ broker: bench.redisUrl, results: bench.redisUrl, canvasQueue });
    try {
      return await use(client, api);
    } finally {
      await client.close();
    }
  };
  return withCanvasQueue(bench, canvasQueue, useClient, canvases);
}

/** Like `withCanvasQueue`, and passes `use` a client that sends chains of three tasks. */
export function withChainClient<T>(
  bench: Bench,
  canvasQueue: string,
  use: (client: ChainClient) => Promise<T>,
  canvases = withoutPromotion,
): Promise<T> {
  return withClient(bench, canvasQueue, (client, api) => use(chainClientOf(client, api, 'noop')), canvases);
}

export function chainClientOf(client: ClientApi.Client, { chain }: typeof ClientApi, task: string): ChainClient {
  const noop = client.task<() => null>(task);
  const fail = client.task<() => null>('fail');
  const failureIn: Readonly<Record<string, boolean>> = { SUCCESS: false, FAILURE: true };
  return {
    send: async (fails) => (await chain(noop.si(), (fails ? fail : noop).si(), noop.si()).delay()).id,
    hasFailed: async (id) => failureIn[await client.result(id).state],
  };
}

/** Deletes the Workflows that were created for sent canvases, so that they do not affect later rows. */
export async function deleteCanvasWorkflows({ api, namespace }: Bench): Promise<void> {
  const path = collectionPath(resources.workflows, namespace.name);
  const { items } = (await api.expect('GET', path)) as { readonly items: readonly KubeObject[] };
  const promoted = items.filter(({ metadata }) => metadata.name.startsWith('canvas-'));
  await forEachConcurrently(promoted, ({ metadata }) =>
    api.expect('DELETE', `${path}/${metadata.name}`, undefined, [404]),
  );
}
