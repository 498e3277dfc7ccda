// Lets a benchmark row run the same measurement on Redis and on RabbitMQ, for Arpeggio and for native Celery. For
// RabbitMQ it starts a server and extra workers, and stops them afterwards.
import { randomUUID } from 'node:crypto';
import { Redis } from 'ioredis';
import { plainConnection, withDatabase } from '../../test/support/connection.ts';
import type { BoundProcess } from '../../test/support/processes/bound-process.ts';
import { openTestNamespace } from '../../test/support/kubernetes/namespace.ts';
import { startRabbit, type RunningRabbit } from '../../test/support/rabbitmq/rabbitmq.ts';
import type { BenchOptions } from './bench-options.ts';
import { benchQueue, type Bench, type BenchNamespace } from './bench.ts';
import { celeryQueue, startCeleryPeer, type CeleryPeer } from './celery-peer.ts';
import { startWorkerProcess, type WorkerTarget } from './programs.ts';
import { startDelayProxy } from './round-trip.ts';
import type { WorkerQueue } from './staged-queue.ts';
import { WorkflowClient } from './workflow-client.ts';

export type BrokerName = 'Redis' | 'RabbitMQ';

/** Arpeggio on one broker: the namespace for its Workflows, and the queue that its worker serves. */
export type ArpeggioOnBroker = {
  readonly site: BenchNamespace;
  readonly feed: WorkflowClient;
  readonly queue: WorkerQueue;
};

/** Celery on one broker. */
export type CeleryOnBroker = { readonly peer: CeleryPeer; readonly queue: WorkerQueue };

/** Each namespace needs its own Redis database. Other rows use the lower ones. */
let nextDatabase = 120;

/**
 * Calls `use` with Arpeggio on this broker. For RabbitMQ it creates a separate namespace and worker, and removes them
 * afterwards.
 */
export async function withArpeggioOn<T>(
  broker: BrokerName,
  bench: Bench,
  use: (target: ArpeggioOnBroker) => Promise<T>,
): Promise<T> {
  const { api, client, feed, options, redisUrl } = bench;
  if (broker === 'Redis') return use({ site: bench, feed, queue: { name: benchQueue, redisUrl } });
  return withRabbit(options, async (url) => {
    const namespace = `bench-rabbitmq-${nextDatabase}`;
    const resultsUrl = withDatabase(redisUrl, nextDatabase);
    nextDatabase += 1;
    const space = await openTestNamespace(api, namespace, plainConnection(resultsUrl), { broker: url });
    await space.create('TaskQueue', 'default', { queueName: benchQueue });
    const { concurrency } = options;
    await space.create('WorkerPool', 'bench', { queues: ['default'], replicas: 0, concurrency });
    const worker = await startWorkerOn({ api, namespace, redisUrl: resultsUrl, brokerUrl: url }, options);
    const rabbitFeed = new WorkflowClient(client, namespace);
    try {
      const rabbit = { url, workerPid: worker.pid };
      const site = { api, namespace: space, options, redisUrl: resultsUrl, amqpUrl: url };
      return await use({ site, feed: rabbitFeed, queue: { name: benchQueue, redisUrl: resultsUrl, rabbit } });
    } finally {
      rabbitFeed.close();
      await worker.stop();
      await api.expect('DELETE', `/api/v1/namespaces/${namespace}`);
    }
  });
}

async function startWorkerOn(
  target: Pick<WorkerTarget, 'api' | 'namespace' | 'redisUrl' | 'brokerUrl'>,
  options: BenchOptions,
): Promise<BoundProcess> {
  const redis = new Redis(target.redisUrl);
  try {
    return await startWorkerProcess({ ...target, pool: 'bench', redis, queue: benchQueue }, options);
  } finally {
    redis.disconnect();
  }
}

/** Calls `use` with Celery on this broker. For RabbitMQ it starts a separate worker, while the one on Redis is idle. */
export async function withCeleryOn<T>(
  broker: BrokerName,
  peer: CeleryPeer,
  use: (target: CeleryOnBroker) => Promise<T>,
): Promise<T> {
  const { options, redisUrl } = peer;
  if (broker === 'Redis') return use({ peer, queue: { name: celeryQueue, redisUrl } });
  return withRabbit(options, async (url) => {
    const onRabbit = await startCeleryPeer(options, redisUrl, { queue: celeryQueue, settings: [], amqpUrl: url });
    try {
      const rabbit = { url, workerPid: onRabbit.workerPid };
      return await use({ peer: onRabbit, queue: { name: celeryQueue, redisUrl, rabbit } });
    } finally {
      await onRabbit.stop();
    }
  });
}

let shared: { readonly server: Promise<RunningRabbit>; readonly users: Set<string> } | undefined;

/** The sides of a row share one server, and each has its own virtual host. The last to finish stops the server. */
export async function withRabbit<T>(options: BenchOptions, use: (url: string) => Promise<T>): Promise<T> {
  const { server: starting, users } = (shared ??= { server: startRabbit(), users: new Set() });
  const vhost = randomUUID();
  users.add(vhost);
  try {
    const server = await starting;
    await server.manage('PUT', `/vhosts/${vhost}`);
    await server.manage('PUT', `/permissions/${vhost}/guest`, { configure: '.*', write: '.*', read: '.*' });
    const proxy = await startDelayProxy(options, `amqp://guest:guest@127.0.0.1:${server.port}/${vhost}`);
    return await use(proxy.url).finally(() => proxy.stop());
  } finally {
    users.delete(vhost);
    if (users.size === 0) {
      shared = undefined;
      await (await starting).stop();
    }
  }
}
