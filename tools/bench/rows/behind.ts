// Benchmark row `behind`: checks for head-of-line blocking. It measures the latency of one sent chain while more than a
// thousand earlier chains wait for another queue, whose pool has no pods.
import { collectionPath, resources } from '#io/kube/resource.ts';
import type { Bench } from '../bench.ts';
import { deleteCanvasWorkflows, withCanvasQueue } from '../canvas-queue.ts';
import { driveClient } from '../celery-peer.ts';
import { poolQueueInRedis, withCeleryPool, withPeerLikePool } from '../celery-pool.ts';
import type { Figure, Row, Values } from '../row.ts';
import { formatCount, sized, waitMs } from '../size.ts';
import { untilSteady } from '../steady.ts';

/** More than the default of `maxRunning`, with or without `workflowAfter`. */
const waitingChains = 1200;
/** The same name as in bench_app.py. */
const unservedQueue = 'bench-no-workers';

const STEADY_MS = 500;

type Took = { readonly ms: number };

/** The waiting runs stay in Redis, so this row comes late. */
export const behindRow: Row = {
  id: 'behind',
  figures: (options) => {
    const figure = (key: string, settings: string): Figure => ({
      key,
      what: `Celery pool: chain of 3 behind ${formatCount(sized(options, waitingChains))} that wait for another queue, ${settings}, sent → result read`,
      unit: 'ms',
      better: 'Lower',
      ratioTarget: { times: 0.8, of: ['Celery'] },
    });
    return [
      figure('objectless', 'with workflowAfter'),
      figure('defaults', 'default settings'),
      figure('withoutPool', 'with workflowAfter, if that queue has no pool'),
    ];
  },
  ours: async (bench) => {
    const { api, namespace } = bench;
    await namespace.create('TaskQueue', unservedQueue, {});
    await namespace.create('WorkerPool', unservedQueue, { queues: [unservedQueue], replicas: 0 });
    const values = await withCeleryPool(bench, async () => {
      const objectless = await behindMs(bench, 'behind-objectless', { workflowAfter: '1h' });
      const defaults = await behindMs(bench, 'behind-defaults', {});
      await api.expect('DELETE', `${collectionPath(resources.workerPools, namespace.name)}/${unservedQueue}`);
      await untilSteady(bench, waitMs(bench.options, STEADY_MS));
      return { objectless, defaults, withoutPool: await behindMs(bench, 'behind-engine', { workflowAfter: '1h' }) };
    });
    await deleteCanvasWorkflows(bench);
    await api.expect('DELETE', `${collectionPath(resources.taskQueues, namespace.name)}/${unservedQueue}`);
    return values;
  },
  peers: {
    Celery: (peer) =>
      withPeerLikePool(peer, async (native): Promise<Values> => {
        const { ms } = await native.drive<Took>('behind', sized(peer.options, waitingChains));
        return { objectless: ms, defaults: ms, withoutPool: ms };
      }),
  },
};

function behindMs(bench: Bench, canvasQueue: string, canvases: object): Promise<number> {
  const client = { options: bench.options, redisUrl: bench.redisUrl, queue: poolQueueInRedis, canvasQueue };
  const drive = async (): Promise<number> =>
    (await driveClient<Took>(client, 'behind', [sized(bench.options, waitingChains)])).ms;
  return withCanvasQueue(bench, canvasQueue, drive, canvases);
}
