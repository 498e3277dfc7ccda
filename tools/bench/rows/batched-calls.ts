// Benchmark row `batched-calls`: single calls of a model that waits for a simulated device. It compares a `BatchTask` in
// a pool with default settings, and celery-batches on native Celery.
import { join } from 'node:path';
import { ROOT } from '../../../scripts/command.ts';
import { startCeleryWorker, withCeleryBatches } from '../../../test/support/celery/celery.ts';
import { plainConnection } from '../../../test/support/connection.ts';
import { startLaunched } from '../../../test/support/launched-celery.ts';
import type { BenchOptions } from '../bench-options.ts';
import { launcherOf } from '../celery-pool.ts';
import { drainRateWithCpu } from '../drain-rate.ts';
import { startBenchRedis } from '../round-trip.ts';
import type { MeasureOptions, Row, Values } from '../row.ts';
import { formatCount, sized } from '../size.ts';

const batchSize = 64;
const queue = 'bench-batched-calls';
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
    { key: 'labelCpu', what: "the worker's CPU time for a call with a small result", unit: 'µs', better: 'Lower' },
    { key: 'vectorCpu', what: 'the same with 384 numbers', unit: 'µs', better: 'Lower' },
  ],
  alone: async (options, measureOptions) => {
    // No operator serves this Redis, and plain tasks need none.
    const redis = await startBenchRedis(options);
    try {
      const worker = await startLaunched({
        ...workerOptionsFor(redis.url, 'Arpeggio'),
        podUid: 'batched-calls',
        launcher: await launcherOf(options),
        args: ['-l', 'WARNING'],
      });
      return await measure(options, { ...worker, redisUrl: redis.url }, measureOptions).finally(() => worker.stop());
    } finally {
      await redis.stop();
    }
  },
  peers: {
    Celery: async ({ options, redisUrl }, measureOptions) => {
      const settings = ['--prefetch-multiplier', String(2 * batchSize), '--without-gossip'];
      const worker = await startCeleryWorker({
        ...workerOptionsFor(redisUrl, 'Celery'),
        logLevel: 'WARNING',
        settings,
      });
      return measure(options, { pid: worker.pid, redisUrl }, measureOptions).finally(() => worker.stop());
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

async function measure(
  options: BenchOptions,
  { pid, redisUrl }: { readonly pid: number; readonly redisUrl: string },
  { measureRounds }: MeasureOptions,
): Promise<Values> {
  const drain = (task: string, tasks = callsOf(options)) =>
    drainRateWithCpu({ redisUrl, name: queue }, { task, tasks, kwargsOf: (nth) => ({ items: nth }) }, pid);
  await drain('label', batchSize); // Warms up.
  return measureRounds(async () => {
    const label = await drain('label');
    const vector = await drain('vector');
    return { label: label.perSecond, vector: vector.perSecond, labelCpu: label.cpuMicros, vectorCpu: vector.cpuMicros };
  });
}
