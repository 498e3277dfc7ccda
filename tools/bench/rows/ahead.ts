// Benchmark row `ahead`: measures whether `startAhead` hides the startup time of a slow pod. A chain's last step needs
// a GPU pod, and the row reports how long that step waits for the pod, and how long the pod idles before the step.
import { setTimeout as sleep } from 'node:timers/promises';
import { poolLabel } from '#core/resources/worker-pool/worker-labels.ts';
import { collectionPath, resources } from '#io/kube/resource.ts';
import { until } from '../../cluster/kube-api.ts';
import type { BoundProcess } from '../../../test/support/processes/bound-process.ts';
import type { TestNamespace } from '../../../test/support/kubernetes/namespace.ts';
import type { BenchOptions } from '../bench-options.ts';
import { withNamespace } from '../row-isolation.ts';
import { startWorkerProcess, type WorkerTarget } from '../programs.ts';
import type { Row } from '../row.ts';
import { rowTimeoutMs, repeats, waitMs } from '../size.ts';

const startMsOf = (options: BenchOptions): number => waitMs(options, 60_000);
const stepsMsOf = (options: BenchOptions): number => waitMs(options, 90_000);

export const aheadRow: Row = {
  id: 'ahead',
  isHeavy: true,
  figures: (options) => {
    const lead = `pods need ${startMsOf(options) / 1_000} s, earlier steps ${stepsMsOf(options) / 1_000} s`;
    const seconds = { unit: 's', better: 'Lower' } as const;
    return [
      { key: 'first', what: `${lead}: wait before the GPU step, first run`, ...seconds },
      { key: 'wait', what: `${lead}: wait before the GPU step, later runs`, ...seconds, target: 5 },
      { key: 'idle', what: `${lead}: the ready pod idles, later runs`, ...seconds, target: 15 },
    ];
  },
  ours: (bench) =>
    withNamespace(bench, { name: 'ahead', db: 9 }, async ({ namespace, redis }) => {
      const { api, options } = bench;
      await createPools(namespace);
      const target = { api, namespace: namespace.name, redis, redisUrl: bench.redisUrl.replace(/\d+$/, '9') };
      const cpu = await startWorkerProcess({ ...target, pool: 'cpu', queue: 'default' }, options);
      const pods = new SlowPods({ ...target, pool: 'gpu', queue: 'gpu' }, options);
      try {
        const first = await runOnce(namespace, 'first', pods, options);
        const later: (typeof first)[] = [];
        for (let run = 0; run < repeats(options, 2); run += 1)
          later.push(await runOnce(namespace, `later-${run}`, pods, options));
        const worst = (key: 'wait' | 'idle'): number => Math.max(...later.map((each) => each[key]));
        return { first: first.wait, wait: worst('wait'), idle: worst('idle') };
      } finally {
        await Promise.all([cpu.stop(), pods.stop()]);
      }
    }),
};

async function createPools(namespace: TestNamespace): Promise<void> {
  await namespace.create('TaskQueue', 'default', {});
  await namespace.create('TaskQueue', 'gpu', { routes: ['begun'] });
  await namespace.create('WorkerPool', 'cpu', { queues: ['default'], replicas: 0 });
  const autoscaling = { maxReplicas: 1, scaleDownDelay: '1s', startAhead: '5m' };
  await namespace.create('WorkerPool', 'gpu', { queues: ['gpu'], autoscaling });
}

/**
 * Runs the chain once. Returns the seconds for which the GPU step waited, and for which its pod idled. The pool is back
 * at zero afterwards.
 */
async function runOnce(namespace: TestNamespace, name: string, pods: SlowPods, options: BenchOptions) {
  const step = { task: 'pause', args: [stepsMsOf(options) / 2], immutable: true };
  const status = await namespace.run(name, { chain: [step, step, { task: 'begun' }] }, rowTimeoutMs(options));
  if (status.state !== 'Succeeded') throw new Error(`Workflow ${name} ended as ${JSON.stringify(status)}`);
  const [dueMs, beganMs] = status.result as [number, number];
  const idle = Math.max(0, dueMs - pods.readyAtMs) / 1_000;
  await until('the pool has no pod', rowTimeoutMs(options), () => Promise.resolve(pods.count === 0));
  return { wait: (beganMs - dueMs) / 1_000, idle };
}

type PodList = { readonly items: readonly { readonly metadata: { readonly name: string; readonly uid: string } }[] };

/** Starts a real worker for each simulated pod of a pool, after the delay that a slow pod would have. */
class SlowPods {
  /** When the latest worker was started. */
  readyAtMs = 0;
  readonly #pods = new Map<string, { readonly seenAtMs: number; worker?: BoundProcess }>();
  readonly #ended = new AbortController();
  readonly #running: Promise<void>;

  constructor(target: WorkerTarget, options: BenchOptions) {
    this.#running = this.#run(target, options);
    // `stop` rethrows the error.
    this.#running.catch(() => undefined);
  }

  get count(): number {
    return this.#pods.size;
  }

  async stop(): Promise<void> {
    this.#ended.abort();
    await this.#running.finally(() => this.#stopAllExcept([]));
  }

  async #run(target: WorkerTarget, options: BenchOptions): Promise<void> {
    const path = `${collectionPath(resources.pods, target.namespace)}?labelSelector=${poolLabel}%3D${target.pool}`;
    while (!this.#ended.signal.aborted) {
      const { items } = (await target.api.expect('GET', path)) as PodList;
      await this.#stopAllExcept(items.map(({ metadata }) => metadata.uid));
      for (const { metadata } of items) {
        const pod = this.#pods.get(metadata.uid) ?? { seenAtMs: Date.now() };
        this.#pods.set(metadata.uid, pod);
        if (pod.worker !== undefined || Date.now() < pod.seenAtMs + startMsOf(options)) continue;
        this.readyAtMs = Date.now();
        pod.worker = await startWorkerProcess({ ...target, pod: metadata }, options);
      }
      await sleep(200);
    }
  }

  async #stopAllExcept(uids: readonly string[]): Promise<void> {
    for (const [uid, { worker }] of this.#pods) {
      if (uids.includes(uid)) continue;
      await worker?.stop();
      this.#pods.delete(uid);
    }
  }
}
