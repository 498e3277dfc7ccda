// Starts everything that the Celery endurance test runs on: a Kubernetes API server with simulated nodes, a broker, the
// operator, and pools whose pods run as local processes.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startBoundProcess, type BoundProcess } from '../../../test/support/processes/bound-process.ts';
import { celeryPython } from '../../../test/support/celery/celery.ts';
import { startClusterWithChart, type ClusterWithChart } from '../../../test/support/kubernetes/chart.ts';
import { openTestNamespace, type TestNamespace } from '../../../test/support/kubernetes/namespace.ts';
import type { ApiCluster } from '../../cluster/api-level.ts';
import { REPOSITORY } from '../../cluster/folders.ts';
import { brokers, type BrokerName, type InterruptibleBroker } from './broker.ts';
import { scaleToZeroQueues } from './delays.ts';
import { OperatorRunner } from './operator-runner.ts';
import { PodRunner } from './pod-runner.ts';

const NAMESPACE = 'endurance';
const tasksFolder = join(REPOSITORY, 'tools/endurance/celery/tasks');

/** The number of pods of each pool. */
export interface PoolSizes {
  readonly prefork: number;
  readonly threads: number;
  readonly node: number;
}

/** The running components. */
export interface EnduranceEnvironment {
  readonly cluster: ApiCluster;
  readonly namespace: TestNamespace;
  readonly broker: InterruptibleBroker;
  readonly runner: PodRunner;
  readonly operator: OperatorRunner;
  /** What the tasks have written so far. */
  journal(): string;
  /** Starts a Celery client that sends these canvases, given as one line of JSON each. */
  startClient(canvasesText: string): BoundProcess;
  stop(): Promise<void>;
}

export interface EnvironmentOptions {
  readonly broker: BrokerName;
  readonly pods: PoolSizes;
  /** Omits countdowns, retries, replacements, and the pools that scale to zero. */
  readonly isPlain?: boolean;
  /** A folder for all observations, and for the output of every process. It must exist before `openEnvironment` is called. */
  readonly evidence?: string | undefined;
  /** The program of the TypeScript pool. Default: Arpeggio's worker from the sources. */
  readonly worker?: string | undefined;
  /** Where the cluster comes from. Default: a new one is started. */
  readonly openCluster?: () => Promise<ClusterWithChart>;
}

export async function openEnvironment(options: EnvironmentOptions): Promise<EnduranceEnvironment> {
  const { broker: brokerName, pods, evidence, worker, openCluster = startClusterWithChart } = options;
  const folder = mkdtempSync(join(tmpdir(), 'arpeggio-endurance-'));
  const [python, older] = await Promise.all([celeryPython({}), celeryPython({ release: '5.4.0' })]);
  const [cluster, broker] = await Promise.all([openCluster(), brokers[brokerName]()]);
  const { secret } = broker;
  const namespace = await openTestNamespace(cluster.api, NAMESPACE, { ...secret });
  await createPools(namespace, pods, { python, older });
  if (options.isPlain !== true) await createScaleToZeroPools(namespace, python);
  const journalPath = join(folder, 'journal');
  writeFileSync(journalPath, '');
  const env = {
    ENDURANCE_JOURNAL: journalPath,
    ARPEGGIO_TASKS: join(tasksFolder, 'tasks.ts'),
    ARPEGGIO_HEALTH_PORT: '0',
    PYTHONDONTWRITEBYTECODE: '1',
  };
  const runner = new PodRunner({
    api: cluster.api,
    namespace: NAMESPACE,
    secret,
    workdir: tasksFolder,
    env,
    logs: evidence,
    connectionFolder: join(folder, 'connection'),
    worker,
  });
  const operator = new OperatorRunner(cluster.chart, evidence);
  return {
    cluster,
    namespace,
    broker,
    runner,
    operator,
    journal: () => readFileSync(journalPath, 'utf8'),
    startClient: (text) => {
      const path = join(folder, 'canvases');
      writeFileSync(path, text);
      const urls = { CELERY_BROKER_URL: secret.broker, CELERY_RESULT_BACKEND: secret.results };
      return startBoundProcess([python, join(tasksFolder, 'producer.py'), path], { env: { ...env, ...urls } });
    },
    stop: async () => {
      await operator.close();
      await runner.close();
      await Promise.all([cluster.stop(), broker.stop()]);
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

async function createPools(
  namespace: TestNamespace,
  { prefork, threads, node }: PoolSizes,
  { python, older }: { readonly python: string; readonly older: string },
): Promise<void> {
  for (const queue of ['python', 'node']) await namespace.create('TaskQueue', queue, {});
  const defaults = { image: 'a-process', drainTimeout: '30s' };
  const celery = { ...defaults, queues: ['python'], runtime: 'Celery' };
  await namespace.create('WorkerPool', 'prefork', {
    ...celery,
    replicas: prefork,
    concurrency: 2,
    celery: { app: 'tasks', command: [python] },
  });
  await namespace.create('WorkerPool', 'threads', {
    ...celery,
    replicas: threads,
    concurrency: 4,
    celery: { app: 'tasks', pool: 'threads', command: [older] },
  });
  await namespace.create('WorkerPool', 'node', { ...defaults, queues: ['node'], replicas: node, concurrency: 4 });
}

async function createScaleToZeroPools(namespace: TestNamespace, python: string): Promise<void> {
  const defaults = { image: 'a-process', drainTimeout: '30s', concurrency: 4 };
  const autoscaling = { maxReplicas: 1, scaleDownDelay: '2s' };
  const celery = { runtime: 'Celery', celery: { app: 'tasks', command: [python] } };
  for (const [pool, queue] of Object.entries(scaleToZeroQueues)) {
    await namespace.create('TaskQueue', queue, { etaWaitsIn: 'Redis' });
    const runtime = pool === 'seldom-celery' ? celery : {};
    await namespace.create('WorkerPool', pool, { ...defaults, ...runtime, queues: [queue], autoscaling });
  }
}
