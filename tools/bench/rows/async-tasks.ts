// Benchmark row `async-tasks`: tasks that each wait for a local HTTP server, 500 at a time in one process. It compares
// the pool `asyncio` with native Celery on gevent, and with taskiq.
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { ROOT } from '../../../scripts/command.ts';
import { startCeleryWorker, withGreenPools } from '../../../test/support/celery/celery.ts';
import { plainConnection } from '../../../test/support/connection.ts';
import { startLaunched } from '../../../test/support/launched-celery.ts';
import type { BenchOptions } from '../bench-options.ts';
import { launcherOf, poolWorkerSettings } from '../celery-pool.ts';
import { timedDrain } from '../drain-rate.ts';
import { peakWhile } from '../peak.ts';
import { treeUniqueMb } from '../process-usage.ts';
import { startBenchRedis } from '../round-trip.ts';
import type { MeasureOptions, Row, Values } from '../row.ts';
import { formatCount, sized } from '../size.ts';
import { coroutineSlots } from '../taskiq-peer.ts';

const baseTasks = 5_000;
const responseMs = 200;
const queue = 'bench-async-tasks';
const workerOptions = {
  app: join(ROOT, 'tools', 'bench', 'celery', 'waiting_app.py'),
  requirements: withGreenPools,
  queues: [queue],
  concurrency: coroutineSlots,
};
const ratioTarget = { times: 1, of: ['Celery'] } as const;

export const asyncTasksRow: Row = {
  id: 'async-tasks',
  figures: (options) => [
    {
      key: 'rate',
      what: `${formatCount(sized(options, baseTasks))} Python tasks that wait ${responseMs} ms, ${coroutineSlots} at a time`,
      unit: '/s',
      better: 'Higher',
      ratioTarget,
      note: 'Arpeggio uses the pool asyncio, and Celery gevent; taskiq does not acknowledge messages',
    },
    { key: 'memory', what: 'peak memory of that worker', unit: 'MB', better: 'Lower', ratioTarget },
  ],
  ours: async ({ options }, measureOptions) => {
    // No operator serves this Redis, and plain tasks need none.
    const redis = await startBenchRedis(options);
    try {
      const worker = await startLaunched({
        ...workerOptions,
        connection: plainConnection(redis.url),
        podUid: 'async-tasks',
        pool: 'asyncio',
        launcher: await launcherOf(options),
        env: { BENCH_POOL: 'asyncio' },
        args: ['-l', 'WARNING'],
      });
      return await measure(celerySide(options, redis.url, worker.pid), measureOptions).finally(() => worker.stop());
    } finally {
      await redis.stop();
    }
  },
  peers: {
    Celery: async ({ options, redisUrl }, measureOptions) => {
      const worker = await startCeleryWorker({
        ...workerOptions,
        connection: plainConnection(redisUrl),
        pool: 'gevent',
        logLevel: 'WARNING',
        settings: poolWorkerSettings,
        env: { BENCH_POOL: 'gevent' },
      });
      return measure(celerySide(options, redisUrl, worker.pid), measureOptions).finally(() => worker.stop());
    },
    taskiq: (peer, measureOptions) => measure(peer, measureOptions),
  },
};

interface Side {
  readonly options: BenchOptions;
  readonly workerPid: number;
  drainMs(task: string, tasks: number, kwargs: object): Promise<number>;
}

function celerySide(options: BenchOptions, redisUrl: string, workerPid: number): Side {
  const drainMs = async (task: string, tasks: number, kwargs: object): Promise<number> =>
    (await timedDrain({ redisUrl, name: queue }, { task, tasks, kwargsOf: () => kwargs })).ranMs;
  return { options, workerPid, drainMs };
}

async function measure(side: Side, { measureRounds }: MeasureOptions): Promise<Values> {
  const server = createServer((_request, response) => setTimeout(() => response.end('ok'), responseMs));
  await once(server.listen({ port: 0, host: '127.0.0.1', backlog: 4 * coroutineSlots }), 'listening');
  const drainMs = (tasks: number) => side.drainMs('fetch', tasks, { port: (server.address() as AddressInfo).port });
  const tasks = sized(side.options, baseTasks);
  try {
    await drainMs(sized(side.options, coroutineSlots));
    return await measureRounds(async () => {
      const { peak, value } = await peakWhile(
        () => treeUniqueMb(side.workerPid),
        () => drainMs(tasks),
      );
      return { rate: (tasks / value) * 1000, memory: peak };
    });
  } finally {
    server.close();
  }
}
