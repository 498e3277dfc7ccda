// In worlds without a pool, the simulation puts TaskQueues and WorkerPools directly into each operator's caches, and
// not into the API server. That makes these worlds about three times cheaper to run.
import { defined } from '#core/base/defined.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import type { KubeClient } from '#io/kube/client.ts';
import { KubeError } from '#io/kube/kube-error.ts';
import { poolGroups, queueGroups } from '#operator/observed/object-groups.ts';
import { canvasQueue } from '../queue-names.ts';
import type { SentSwarmConfig } from '../sent-canvases/sent-canvas-config.ts';
import { secretName } from './connection-secret.ts';
import { FakeWatchCache } from './fake-watch-cache.ts';

const injectedKinds = /\/(taskqueues|workerpools|deployments|pods|configmaps)(\/|$)/;
const termIsOver = new KubeError('TimedOut', 'no answer came before the term was over');

/** One operator's caches of queues and pools, which the world fills. */
export class InjectedObjects {
  readonly copies = {
    taskQueues: new FakeWatchCache<TaskQueue>(queueGroups),
    workerPools: new FakeWatchCache<WorkerPool>(poolGroups),
    deployments: new FakeWatchCache(() => []),
    pods: new FakeWatchCache(() => []),
    workflowTemplates: new FakeWatchCache(() => []),
    cronWorkflows: new FakeWatchCache(() => []),
  };

  /** Adds a TaskQueue, and also a WorkerPool unless unmodified Celery workers serve the queue. */
  addQueue(name: string, isCelery: boolean, continuesCanvases: boolean): void {
    this.copies.taskQueues.put(objectOf(name, { connection: secretName.name }) as TaskQueue);
    const status = continuesCanvases && { status: { continuesCanvases, observedGeneration: 1 } };
    const pool = { ...objectOf(`pool-${name}`, { queues: [name] }), ...status };
    if (!isCelery) this.copies.workerPools.put(pool as WorkerPool);
  }

  addCanvasQueue({ workflowAfterMs, maxRunning }: SentSwarmConfig): void {
    const after = workflowAfterMs === undefined ? {} : { workflowAfter: `${workflowAfterMs / 1_000}s` };
    const spec = { connection: secretName.name, canvases: { ...defined({ maxRunning }), ...after } };
    this.copies.taskQueues.put(objectOf(canvasQueue, spec) as TaskQueue);
  }
}

/**
 * Wraps the client of one term, so that calls about queues, pools and their child objects get no response. Their
 * controllers then wait, which costs no processor time.
 */
export function ignoringInjectedKinds(client: KubeClient, term: AbortSignal): KubeClient {
  const silence = new Promise<never>((_, reject) => term.addEventListener('abort', () => reject(termIsOver)));
  const silent: Pick<KubeClient, 'call' | 'watch'> = {
    call: (request) => (injectedKinds.test(request.path) ? silence : client.call(request)),
    watch: (request) => client.watch(request),
  };
  return silent as KubeClient;
}

function objectOf(name: string, spec: object): object {
  const versions = { resourceVersion: '1', generation: 1, creationTimestamp: '2026-01-01T00:00:00Z' };
  return { metadata: { name, namespace: secretName.namespace, uid: `u-${name}`, ...versions }, spec };
}
