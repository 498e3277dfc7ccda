// Benchmark row `batched-calls`: single calls of a model that waits for a simulated device. It compares a `BatchTask` in
// a pool with default settings, a TypeScript task with `batchSize`, and celery-batches on native Celery.
import { join } from 'node:path';
import { ROOT } from '../../../scripts/command.ts';
import { startCeleryWorker, withCeleryBatches } from '../../../test/support/celery/celery.ts';
import { plainConnection } from '../../../test/support/connection.ts';
import { startLaunched } from '../../../test/support/launched-celery.ts';
import { startWorker } from '../../../test/support/worker-process.ts';
import type { BenchOptions } from '../bench-options.ts';
import { launcherOf } from '../celery-pool.ts';
import { drainRateWithCpu } from '../drain-rate.ts';
import { startBenchRedis } from '../round-trip.ts';
import type { Row, Values } from '../row.ts';
import { formatCount, sized } from '../size.ts';
import type { WorkerQueue } from '../staged-queue.ts';

const batchSize = 64;
const queue = 'bench-batched-calls';
const nodeQueue = `${queue}-node`;
const callsOf = (options: BenchOptions): number => batchSize * sized(options, 50);

export const batchedCallsRow: Row = {
  id: 'batched-calls',
  isHeavy: true,
  figures: (options) => [
    {
      key: 'label',
      what: `${formatCount(callsOf(options))} single calls in batches of ${batchSize}, with small results`,
      unit: '/s',
      better: 'Higher',
      ratioTarget: { times: 3, of: ['Celery'] },
      note: 'the device is simulated: a batch waits 3 ms, and 0.03 ms for each item; Celery uses celery-batches',
    },
    {
      key: 'vector',
      what: 'the same with results of 384 numbers',
      unit: '/s',
      better: 'Higher',
      ratioTarget: { times: 1.5, of: ['Celery'] },
    },
    {
      key: 'labelOfNode',
      what: 'the calls with small results, of a TypeScript task',
      unit: '/s',
      better: 'Higher',
      ratioTarget: { times: 3, of: ['Celery'] },
    },
    {
      key: 'vectorOfNode',
      what: 'the same with results of 384 numbers',
      unit: '/s',
      better: 'Higher',
      ratioTarget: { times: 1.5, of: ['Celery'] },
    },
    {
      key: 'labelCpu',
      what: "the Python worker's CPU time for a call with a small result",
      unit: 'µs',
      better: 'Lower',
    },
    { key: 'vectorCpu', what: 'the same with 384 numbers', unit: 'µs', better: 'Lower' },
  ],
  alone: async (options, { measureRounds }) => {
    // No operator serves this Redis, and plain tasks need none.
    const redis = await startBenchRedis(options);
    await using stack = new AsyncDisposableStack();
    stack.defer(() => redis.stop());
    const python = await startLaunched({
      ...workerOptionsFor(redis.url, 'Arpeggio'),
      podUid: 'batched-calls',
      launcher: await launcherOf(options),
      args: ['-l', 'WARNING'],
    });
    stack.defer(() => python.stop());
    const node = await startTypeScriptWorker(redis.url);
    stack.defer(() => node.stop('SIGTERM').then(() => undefined));
    const ofPython = await warmUp(options, { redisUrl: redis.url, name: queue }, python.pid);
    const ofNode = await warmUp(options, { redisUrl: redis.url, name: nodeQueue }, node.child.pid ?? 0);
    return await measureRounds(async () => valuesOf(await ofPython(), await ofNode()));
  },
  peers: {
    Celery: async ({ options, redisUrl }, { measureRounds }) => {
      const settings = ['--prefetch-multiplier', String(2 * batchSize), '--without-gossip'];
      const worker = await startCeleryWorker({
        ...workerOptionsFor(redisUrl, 'Celery'),
        logLevel: 'WARNING',
        settings,
      });
      try {
        const ofCelery = await warmUp(options, { redisUrl, name: queue }, worker.pid);
        return await measureRounds(async () => valuesOf(await ofCelery()));
      } finally {
        await worker.stop();
      }
    },
  },
};

/** Both sides have the newest Celery that celery-batches allows. */
function workerOptionsFor(redisUrl: string, side: 'Arpeggio' | 'Celery') {
  return {
    app: join(ROOT, 'tools', 'bench', 'celery', 'simulated_model_app.py'),
    requirements: withCeleryBatches,
    env: { BENCH_BATCH_SIZE: String(batchSize), BENCH_SIDE: side },
    connection: plainConnection(redisUrl),
    queues: [queue],
    concurrency: 1,
  };
}

function startTypeScriptWorker(redisUrl: string) {
  return startWorker({
    connection: plainConnection(redisUrl),
    tasks: join(ROOT, 'tools', 'bench', 'simulated-model.mjs'),
    queues: nodeQueue,
    concurrency: 1,
    podUid: nodeQueue,
    env: { BENCH_BATCH_SIZE: String(batchSize), NODE_ENV: 'production' },
  });
}

type Round = Readonly<Record<'label' | 'vector', { readonly perSecond: number; readonly cpuMicros: number }>>;

/** Resolves to a function that measures one round of this worker. */
async function warmUp(options: BenchOptions, workerQueue: WorkerQueue, pid: number): Promise<() => Promise<Round>> {
  const drain = (task: string, tasks = callsOf(options)) =>
    drainRateWithCpu(workerQueue, { task, tasks, kwargsOf: (nth) => ({ items: nth }) }, pid);
  await drain('label', batchSize);
  return async () => ({ label: await drain('label'), vector: await drain('vector') });
}

/** Celery's one worker is the peer of both runtimes. */
function valuesOf(python: Round, node = python): Values {
  return {
    label: python.label.perSecond,
    vector: python.vector.perSecond,
    labelOfNode: node.label.perSecond,
    vectorOfNode: node.vector.perSecond,
    labelCpu: python.label.cpuMicros,
    vectorCpu: python.vector.cpuMicros,
  };
}
