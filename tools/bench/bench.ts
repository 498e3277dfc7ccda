// Starts the system that the benchmark measures: a Kubernetes API server with the chart, the bundled operator, and one
// worker, on a given Redis. Every benchmark row gets the resulting `Bench`.
import { Redis } from 'ioredis';
import { KubeClient } from '#io/kube/client.ts';
import { credentialsIn } from '#io/kube/kubeconfig/load-kubeconfig.ts';
import { plainConnection } from '../../test/support/connection.ts';
import { startApiCluster, type ApiCluster } from '../cluster/api-level.ts';
import type { KubeApi } from '../cluster/kube-api.ts';
import { quickestBinary } from '../cluster/prebuilt.ts';
import { installChart } from '../../test/support/kubernetes/chart.ts';
import { openTestNamespace, type TestNamespace } from '../../test/support/kubernetes/namespace.ts';
import { progress } from './progress.ts';
import { OperatorReplicas } from './operator-replicas.ts';
import { bundlePrograms, startWorkerProcess } from './programs.ts';
import type { BenchOptions } from './bench-options.ts';
import { WorkflowClient } from './workflow-client.ts';

/** The name in Redis of the queue that the worker serves. */
export const benchQueue = 'bench';

/** Arpeggio as it runs in production: API server, Redis, operator and worker are separate processes. */
export type Bench = {
  readonly options: BenchOptions;
  readonly cluster: ApiCluster;
  readonly api: KubeApi;
  readonly client: KubeClient;
  readonly namespace: TestNamespace;
  readonly feed: WorkflowClient;
  readonly redisUrl: string;
  readonly redis: Redis;
  readonly operators: OperatorReplicas;
  /** The process id of the operator that leads now. */
  readonly operatorPid: number;
  readonly workerPid: number;
  stop(): Promise<void>;
};

/** A namespace and its servers. The benchmark has one, and the row `rabbitmq` creates another. */
export type BenchNamespace = Pick<Bench, 'api' | 'namespace' | 'options' | 'redisUrl'> & {
  /** The broker, if that is a RabbitMQ. */
  readonly amqpUrl?: string;
};

type Undo = () => unknown;

export async function startBench(options: BenchOptions, redisUrl: string): Promise<Bench> {
  const undo: Undo[] = [];
  async function stop(): Promise<void> {
    for (const step of undo.reverse()) await step();
  }
  try {
    return await start(options, redisUrl, undo, stop);
  } catch (error) {
    await stop();
    throw error;
  }
}

async function start(options: BenchOptions, redisUrl: string, undo: Undo[], stop: () => Promise<void>): Promise<Bench> {
  progress('bundling the programs');
  await bundlePrograms(options);
  progress('starting a Kubernetes API server');
  const cluster = await startApiCluster({ binary: await quickestBinary('api') });
  undo.push(() => cluster.stop());
  const chart = await installChart(cluster, options.chartValues, options.checkout);
  const redis = new Redis(redisUrl);
  undo.push(() => redis.disconnect());
  const namespace = await openTestNamespace(cluster.api, 'bench', plainConnection(redisUrl));
  await namespace.create('TaskQueue', 'default', { queueName: benchQueue });
  await namespace.create('WorkerPool', 'bench', { queues: ['default'], replicas: 0, concurrency: options.concurrency });
  progress('starting the operator and a worker');
  const operators = await OperatorReplicas.open(chart, options);
  undo.push(() => operators.stop());
  const workerTarget = { api: cluster.api, namespace: 'bench', pool: 'bench', redis, redisUrl, queue: benchQueue };
  const worker = await startWorkerProcess(workerTarget, options);
  undo.push(() => worker.stop());
  const kubeConfig = credentialsIn(cluster.kubeconfigPath);
  const client = new KubeClient(kubeConfig);
  undo.push(() => client.close());
  const feed = new WorkflowClient(client, 'bench');
  undo.push(() => feed.close());
  const parts = { options, cluster, api: cluster.api, client, namespace, feed, redisUrl, redis, operators };
  return {
    ...parts,
    get operatorPid() {
      return operators.pid;
    },
    workerPid: worker.pid,
    stop,
  };
}
