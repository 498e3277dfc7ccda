// Benchmark row `batching`: single calls of a sentence encoder. It compares a `BatchTask` in a pool with celery-batches
// on native Celery, with the model in a plain loop, and with one task for each call.
import { join } from 'node:path';
import { ROOT } from '../../../scripts/command.ts';
import { celeryPython, startCeleryWorker, withCeleryBatches } from '../../../test/support/celery/celery.ts';
import { plainConnection } from '../../../test/support/connection.ts';
import { startLaunched } from '../../../test/support/launched-celery.ts';
import { pythonWithPyTorch } from '../../../test/support/python/pytorch.ts';
import { packagesOf } from '../../../test/support/python/venv.ts';
import type { BenchOptions } from '../bench-options.ts';
import { launcherOf } from '../celery-pool.ts';
import { timedDrain } from '../drain-rate.ts';
import { startBenchRedis } from '../round-trip.ts';
import type { MeasureOptions, Row, Values } from '../row.ts';
import { formatCount, sized } from '../size.ts';

const batchSize = 32;
/** For celery-batches, so that one batch fills while another runs. */
const prefetch = 2 * batchSize;
const queue = 'bench-batching';
const callsOf = (options: BenchOptions): number => batchSize * sized(options, 20);
const textOf = (nth: number): string =>
  `Order ${nth} arrived two days late, and the box was damaged, so the customer asks whether we can send another one.`;

export const batchingRow: Row = {
  id: 'batching',
  isHeavy: true,
  figures: (options) => [
    {
      key: 'rate',
      what: `${formatCount(callsOf(options))} single calls of a model, in batches of ${batchSize}`,
      unit: '/s',
      better: 'Higher',
      ratioTarget: { times: 1, of: ['Celery'] },
      note: 'all-MiniLM-L6-v2 on one CPU thread; Celery uses celery-batches',
    },
    { key: 'loop', what: 'the same batches in a plain loop', unit: '/s', better: 'Higher' },
    { key: 'share', what: 'rate of batched calls, relative to that loop', unit: '×', better: 'Higher', target: 0.95 },
    { key: 'unbatched', what: 'the same calls without batches', unit: '/s', better: 'Higher' },
  ],
  alone: async (options, measureOptions) => {
    // No operator serves this Redis, and plain tasks need none.
    const redis = await startBenchRedis(options);
    try {
      const worker = await startLaunched({
        ...(await workerOptionsFor(redis.url, { BENCH_SIDE: 'Arpeggio' })),
        podUid: 'batching',
        launcher: await launcherOf(options),
        args: ['-l', 'WARNING'],
      });
      return await measure(options, redis.url, measureOptions).finally(() => worker.stop());
    } finally {
      await redis.stop();
    }
  },
  peers: {
    Celery: async ({ options, redisUrl }, measureOptions) => {
      const settings = ['--prefetch-multiplier', String(prefetch), '--without-gossip', 'task.acks_late=true'];
      // celery-batches needs an older Celery than the one beside PyTorch.
      const PYTHONPATH = packagesOf(await celeryPython({ requirements: withCeleryBatches }));
      const workerOptions = await workerOptionsFor(redisUrl, { BENCH_SIDE: 'Celery', PYTHONPATH });
      const worker = await startCeleryWorker({ ...workerOptions, logLevel: 'WARNING', settings });
      return measure(options, redisUrl, measureOptions).finally(() => worker.stop());
    },
  },
};

async function workerOptionsFor(redisUrl: string, ofSide: Readonly<Record<string, string>>) {
  const { python, model } = await pythonWithPyTorch();
  const app = join(ROOT, 'tools', 'bench', 'celery', 'embedding_app.py');
  const env = {
    ...ofSide,
    BENCH_MODEL: model,
    BENCH_BATCH_SIZE: String(batchSize),
    TOKENIZERS_PARALLELISM: 'false',
    HF_HUB_OFFLINE: '1',
  };
  // `timedDrain` knows no key prefixes.
  return { app, python, env, connection: plainConnection(redisUrl), queues: [queue], concurrency: 1 };
}

async function measure(options: BenchOptions, redisUrl: string, { measureRounds }: MeasureOptions): Promise<Values> {
  const rateOf = async (task: string, tasks: number, kwargsOf = (nth: number): object => ({ text: textOf(nth) })) =>
    (1000 * tasks) / (await timedDrain({ redisUrl, name: queue }, { task, tasks, kwargsOf })).ranMs;
  const calls = callsOf(options);
  const texts = Array.from({ length: calls / 2 }, (_, nth) => textOf(2 * nth));
  await rateOf('batched', batchSize); // Warms up.
  return measureRounds(async () => {
    const rate = await rateOf('batched', calls);
    const loop = texts.length * (await rateOf('loop', 1, () => ({ texts })));
    return { rate, loop, share: rate / loop, unbatched: await rateOf('single', calls / 8) };
  });
}
