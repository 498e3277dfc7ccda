// Sets up a namespace whose connection stores large values in an S3 server, with a TypeScript and a Celery worker, for
// the benchmark rows with large values.
import { Redis } from 'ioredis';
import { plainConnection } from '../../test/support/connection.ts';
import { startLaunched, type LaunchOptions } from '../../test/support/launched-celery.ts';
import { openTestNamespace } from '../../test/support/kubernetes/namespace.ts';
import { startObjectStore, type ObjectStore } from '../../test/support/servers/object-store.ts';
import type { Bench } from './bench.ts';
import { celeryApp, celeryProcesses } from './celery-peer.ts';
import { launcherOf } from './celery-pool.ts';
import { createPlaceholderPod, startWorkerProcess } from './programs.ts';
import { WorkflowClient } from './workflow-client.ts';

/** Each runtime has a TaskQueue and a pool, named after it in lower case. */
export const runtimes = ['TypeScript', 'Celery'] as const;

export interface ValueStoreSetup {
  readonly feed: WorkflowClient;
  readonly workerPids: Readonly<Record<(typeof runtimes)[number], number>>;
}

type Workers = Pick<LaunchOptions, 'app' | 'requirements'> & {
  readonly concurrency: number;
  /** The store that they use. Default: a new MinIO. */
  readonly store?: Pick<ObjectStore, 'keys' | 'stop'>;
};

// A deleted namespace keeps its name for a while, and each needs a Redis database that no other row uses.
let opened = 0;

/** Starts the S3 server and a worker of each runtime, calls `use`, and stops them. */
export async function withValueStore<T>(
  bench: Bench,
  use: (target: ValueStoreSetup) => Promise<T>,
  workers: Workers = { app: celeryApp, concurrency: celeryProcesses },
): Promise<T> {
  const undo: (() => unknown)[] = [];
  try {
    return await use(await open(bench, workers, undo));
  } finally {
    for (const step of undo.reverse()) await step();
  }
}

async function open(
  { api, client, options, ...bench }: Bench,
  { store, ...workers }: Workers,
  undo: (() => unknown)[],
): Promise<ValueStoreSetup> {
  const objects = store ?? (await startObjectStore());
  undo.push(() => objects.stop());
  const namespace = `bench-values-${opened}`;
  const redisUrl = bench.redisUrl.replace(/\/\d+$/, opened++ === 0 ? '/2' : '/119');
  const { concurrency } = workers;
  const { keys } = objects;
  const space = await openTestNamespace(api, namespace, plainConnection(redisUrl), keys);
  undo.push(() => api.expect('DELETE', `/api/v1/namespaces/${namespace}`));
  const celery = { runtime: 'Celery', image: 'stands-for-a-process', celery: { app: 'bench_app' } };
  for (const [name, runtimeSpec] of Object.entries({ typescript: {}, celery })) {
    await space.create('TaskQueue', name, { queueName: name });
    await space.create('WorkerPool', name, { queues: [name], replicas: 0, concurrency, ...runtimeSpec });
  }
  const redis = new Redis(redisUrl);
  undo.push(() => redis.disconnect());
  const env = {
    ARPEGGIO_VALUES_URL: keys.values,
    ARPEGGIO_VALUES_ACCESS_KEY: keys.valuesAccessKey,
    ARPEGGIO_VALUES_SECRET_KEY: keys.valuesSecretKey,
  };
  const target = { api, namespace, pool: 'typescript', queue: 'typescript', redis, redisUrl, env };
  const worker = await startWorkerProcess(target, { ...options, concurrency });
  undo.push(() => worker.stop());
  const { metadata } = (await api.expect('GET', `/api/v1/namespaces/${namespace}`)) as { metadata: { uid: string } };
  const pod = await startLaunched({
    ...workers,
    connection: { ...plainConnection(redisUrl), ...keys },
    cluster: metadata.uid,
    args: ['-l', 'WARNING'],
    launcher: await launcherOf(options),
    podUid: await createPlaceholderPod({ api, namespace, pool: 'celery' }, 'celery-outside'),
    env: { ARPEGGIO_POOL: 'celery', ARPEGGIO_POD_NAMESPACE: namespace },
  });
  undo.push(() => pod.stop());
  const feed = new WorkflowClient(client, namespace);
  undo.push(() => feed.close());
  return { feed, workerPids: { TypeScript: worker.pid, Celery: pod.pid } };
}
