// Helpers for the benchmark rows that create thousands of queues and pools: a temporary namespace that is emptied
// afterwards, and a way to keep Kubernetes from creating their pods.
import { Redis } from 'ioredis';
import { collectionPath, resources } from '#io/kube/resource.ts';
import { plainConnection } from '../../test/support/connection.ts';
import { clusterProcesses } from '../cluster/processes.ts';
import { until } from '../cluster/kube-api.ts';
import { openTestNamespace, type TestNamespace } from '../../test/support/kubernetes/namespace.ts';
import type { Bench } from './bench.ts';
import { forEachConcurrently } from './for-each-concurrently.ts';
import { rowTimeoutMs } from './size.ts';

/** A namespace with its own Redis database. */
export interface RowNamespace {
  readonly namespace: TestNamespace;
  readonly redis: Redis;
}

/** Runs `measure` in a new namespace, and then deletes its queues and pools so that they cost nothing in later rows. */
export async function withNamespace<T>(
  { api, options, redisUrl }: Bench,
  { name, db }: { readonly name: string; readonly db: number },
  measure: (rowNamespace: RowNamespace) => Promise<T>,
): Promise<T> {
  const url = redisUrl.replace(/\d+$/, String(db));
  const redis = new Redis(url);
  const namespace = await openTestNamespace(api, name, plainConnection(url));
  try {
    return await measure({ namespace, redis });
  } finally {
    redis.disconnect();
    for (const resource of [resources.workerPools, resources.taskQueues])
      await deleteAll(api, collectionPath(resource, name));
    await until(`the Deployments of ${name} are gone`, rowTimeoutMs(options), async () => {
      const { items } = (await api.expect('GET', collectionPath(resources.deployments, name))) as { items: unknown[] };
      return items.length === 0;
    });
  }
}

/** Deletes objects one by one, because a request to delete a collection of thousands times out. */
async function deleteAll(api: Bench['api'], path: string): Promise<void> {
  const { items } = (await api.expect('GET', path)) as { items: { metadata: { name: string } }[] };
  await forEachConcurrently(items, ({ metadata }) => api.call('DELETE', `${path}/${metadata.name}`));
}

/** Suspends kube-controller-manager during `act`, so that Deployments get no pods, which would use up the machine. */
export async function withoutPods<T>({ cluster }: Bench, act: () => Promise<T>): Promise<T> {
  const controllers = clusterProcesses(cluster.folder).filter(({ name }) => name === 'kube-controller-manager');
  for (const { pid } of controllers) process.kill(pid, 'SIGSTOP');
  try {
    return await act();
  } finally {
    for (const { pid } of controllers) process.kill(pid, 'SIGCONT');
  }
}
