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
      { ...figure('defaults', 'default settings'), target: 250 },
      figure('withoutPool', 'with workflowAfter, if that queue has no pool'),
    ];
  },
  ours: async (bench, { measureRounds }) => {
    const { api, namespace } = bench;
    await namespace.create('TaskQueue', unservedQueue, {});
    await namespace.create('WorkerPool', unservedQueue, { queues: [unservedQueue], replicas: 0 });
    let queues = 0;
    // Each burst gets a new canvas queue, because a queue whose Workflows are used up creates no more and is faster.
    const measure = (canvases: object): Promise<number> => behindMs(bench, `behind-${++queues}`, canvases);
    const values = await withCeleryPool(bench, async () => {
      const withPool = await measureRounds(async () => ({
        objectless: await measure({ workflowAfter: '1h' }),
        defaults: await measure({}),
      }));
      await api.expect('DELETE', `${collectionPath(resources.workerPools, namespace.name)}/${unservedQueue}`);
      await untilSteady(bench, waitMs(bench.options, STEADY_MS));
      const withoutPool = await measureRounds(async () => ({ withoutPool: await measure({ workflowAfter: '1h' }) }));
      return { ...withPool, ...withoutPool };
    });
    await api.expect('DELETE', `${collectionPath(resources.taskQueues, namespace.name)}/${unservedQueue}`);
    return values;
  },
  peers: {
    Celery: (peer, { measureRounds }) =>
      withPeerLikePool(peer, (native) =>
        measureRounds(async (): Promise<Values> => {
          const { ms } = await native.drive<Took>('behind', sized(peer.options, waitingChains));
          return { objectless: ms, defaults: ms, withoutPool: ms };
        }),
      ),
  },
};

async function behindMs(bench: Bench, canvasQueue: string, canvases: object): Promise<number> {
  const client = { options: bench.options, redisUrl: bench.redisUrl, queue: poolQueueInRedis, canvasQueue };
  const drive = async (): Promise<number> =>
    (await driveClient<Took>(client, 'behind', [sized(bench.options, waitingChains)])).ms;
  const ms = await withCanvasQueue(bench, canvasQueue, drive, canvases);
  await deleteCanvasWorkflows(bench);
  await untilSteady(bench, waitMs(bench.options, STEADY_MS));
  return ms;
}
