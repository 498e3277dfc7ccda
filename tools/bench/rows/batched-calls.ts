// Benchmark row `batched-calls`: single calls of a model that waits for a simulated device. It compares a `BatchTask` in
// a pool with default settings, a TypeScript task with `batchSize`, and celery-batches on native Celery. A second
// Python worker on each side runs the same task in a Django app with Sentry.
import { join } from 'node:path';
import { ROOT } from '../../../scripts/command.ts';
import { startCeleryWorker, withBatchesAndSentry, withCeleryBatches } from '../../../test/support/celery/celery.ts';
import { plainConnection } from '../../../test/support/connection.ts';
import { startLaunched } from '../../../test/support/launched-celery.ts';
import { startWorker } from '../../../test/support/worker-process.ts';
import type { BenchOptions } from '../bench-options.ts';
import { launcherOf } from '../celery-pool.ts';
import { drainRateWithCpu } from '../drain-rate.ts';
import { startBenchRedis } from '../round-trip.ts';
import type { Row } from '../row.ts';
import { formatCount, sized } from '../size.ts';
import type { WorkerQueue } from '../staged-queue.ts';

const batchSize = 64;
const queue = 'bench-batched-calls';
const nodeQueue = `${queue}-node`;
const pythonApps = {
  bare: { file: 'simulated_model_app.py', requirements: withCeleryBatches, queue },
  django: { file: 'django_sentry_app.py', requirements: withBatchesAndSentry, queue: `${queue}-django` },
};
type PythonApp = (typeof pythonApps)['bare'];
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
      key: 'labelWithSentry',
      what: 'the calls with small results, in a Django app with Sentry',
      unit: '/s',
      better: 'Higher',
      ratioTarget: { times: 1, of: ['Celery'] },
      note: 'Sentry samples every trace, and its transport discards the events',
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
    const ofPython = await warmUpPython(options, redis.url, async (app) => {
      const worker = await startLaunched({
        ...workerOptionsFor(app, redis.url, 'Arpeggio'),
        podUid: app.queue,
        launcher: await launcherOf(options),
        args: ['-l', 'WARNING'],
      });
      return stack.adopt(worker, () => worker.stop()).pid;
    });
    const node = await startTypeScriptWorker(redis.url);
    stack.defer(() => node.stop('SIGTERM').then(() => undefined));
    const ofNode = await warmUp(options, { redisUrl: redis.url, name: nodeQueue }, node.child.pid ?? 0);
    return await measureRounds(async () => ({
      ...(await ofPython()),
      labelOfNode: (await ofNode('label')).perSecond,
      vectorOfNode: (await ofNode('vector')).perSecond,
    }));
  },
  peers: {
    Celery: async ({ options, redisUrl }, { measureRounds }) => {
      await using stack = new AsyncDisposableStack();
      const ofCelery = await warmUpPython(options, redisUrl, async (app) => {
        const worker = await startCeleryWorker({
          ...workerOptionsFor(app, redisUrl, 'Celery'),
          logLevel: 'WARNING',
          settings: ['--prefetch-multiplier', String(2 * batchSize), '--without-gossip'],
        });
        return stack.adopt(worker, () => worker.stop()).pid;
      });
      // Celery's worker is the peer of both runtimes.
      return await measureRounds(async () => {
        const values = await ofCelery();
        return { ...values, labelOfNode: values.label, vectorOfNode: values.vector };
      });
    },
  },
};

/** Both sides have the newest Celery that celery-batches allows. */
function workerOptionsFor(app: PythonApp, redisUrl: string, side: 'Arpeggio' | 'Celery') {
  return {
    app: join(ROOT, 'tools', 'bench', 'celery', app.file),
    requirements: app.requirements,
    env: { BENCH_BATCH_SIZE: String(batchSize), BENCH_SIDE: side },
    connection: plainConnection(redisUrl),
    queues: [app.queue],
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

/** Resolves to a function that measures this worker with the calls of one task. */
async function warmUp(options: BenchOptions, workerQueue: WorkerQueue, pid: number) {
  const drain = (task: 'label' | 'vector', tasks = callsOf(options)) =>
    drainRateWithCpu(workerQueue, { task, tasks, kwargsOf: (nth) => ({ items: nth }) }, pid);
  await drain('label', batchSize);
  return drain;
}

/** `start` resolves to the pid of an app's worker. This resolves to a function that measures one round of both apps. */
async function warmUpPython(options: BenchOptions, redisUrl: string, start: (app: PythonApp) => Promise<number>) {
  const warm = async (app: PythonApp) => warmUp(options, { redisUrl, name: app.queue }, await start(app));
  const bare = await warm(pythonApps.bare);
  const django = await warm(pythonApps.django);
  return async () => {
    const label = await bare('label');
    const vector = await bare('vector');
    const withSentry = await django('label');
    return {
      label: label.perSecond,
      vector: vector.perSecond,
      labelWithSentry: withSentry.perSecond,
      labelCpu: label.cpuMicros,
      vectorCpu: vector.cpuMicros,
    };
  };
}
