// The second half of the benchmark row `rabbitmq`: compares the step latency of sent chains, and the rate and CPU time
// of a Celery pool's worker, with native Celery that has the same settings. It is not a separate row, because that would
// start another RabbitMQ.
import type { BenchOptions } from '../bench-options.ts';
import { benchQueue } from '../bench.ts';
import { withCanvasQueue } from '../canvas-queue.ts';
import { chainLength, sharedMembers } from '../canvases.ts';
import { driveClient } from '../celery-peer.ts';
import { poolQueueInRedis, withCeleryPool, withPeerLikePool } from '../celery-pool.ts';
import { drainRateWithCpu } from '../drain-rate.ts';
import type { CeleryOnBroker, ArpeggioOnBroker } from '../on-broker.ts';
import { median } from '../percentile.ts';
import type { Figure, MeasureOptions, Values } from '../row.ts';
import { repeats } from '../size.ts';

const chains = 30;
const canvasQueue = 'sent-chains';
const ratioTarget = { times: 0.95, of: ['Celery'] } as const;

type Spans = { readonly spans: readonly number[] };

export const rabbitPoolFigures: readonly Figure[] = [
  {
    key: 'sentStepTypeScript',
    what: 'RabbitMQ: a step of a chain that a client sends, TypeScript worker',
    unit: 'ms',
    better: 'Lower',
    ratioTarget,
  },
  {
    key: 'sentStepPython',
    what: 'RabbitMQ: a step of a chain that a client sends, Celery pool',
    unit: 'ms',
    better: 'Lower',
    ratioTarget,
  },
  { key: 'plainPool', what: 'RabbitMQ: plain tasks, Celery pool', unit: '/s', better: 'Higher', ratioTarget },
  {
    key: 'plainCpu',
    what: 'RabbitMQ: CPU time of the worker for a plain task, Celery pool',
    unit: 'µs',
    better: 'Lower',
    ratioTarget,
    note: 'in this row and the three before it, native Celery has the settings of a pool',
  },
];

export function ourRabbitPoolValues({ site }: ArpeggioOnBroker, { measureRounds }: MeasureOptions): Promise<Values> {
  const { options, redisUrl, amqpUrl = '' } = site;
  const step = (queue: string): Promise<number> =>
    stepMs(options, (amounts) => driveClient({ options, redisUrl, amqpUrl, queue, canvasQueue }, 'spans', amounts));
  return withCeleryPool(site, (workerPid) =>
    withCanvasQueue(site, canvasQueue, async () => {
      const round = async (): Promise<Values> => ({
        sentStepTypeScript: await step(benchQueue),
        sentStepPython: await step(poolQueueInRedis),
        ...(await plainValues({ options, redisUrl, amqpUrl, workerPid })),
      });
      if (needsWarmUp(options)) await round();
      return measureRounds(round);
    }),
  );
}

export function nativeRabbitPoolValues({ peer }: CeleryOnBroker, { measureRounds }: MeasureOptions): Promise<Values> {
  return withPeerLikePool(peer, async (native) => {
    const round = async (): Promise<Values> => {
      const step = await stepMs(native.options, (amounts) => native.drive('spans', ...amounts));
      return { sentStepTypeScript: step, sentStepPython: step, ...(await plainValues(native)) };
    };
    if (needsWarmUp(native.options)) await round();
    return measureRounds(round);
  });
}

/** A single chain warms nothing up, and each client process takes a second to start. */
function needsWarmUp(options: BenchOptions): boolean {
  return repeats(options, chains) > 1;
}

async function stepMs(options: BenchOptions, send: (amounts: readonly number[]) => Promise<Spans>): Promise<number> {
  const length = chainLength(options);
  return median((await send([repeats(options, chains), length])).spans) / (length - 1);
}

interface PythonWorker {
  readonly options: BenchOptions;
  readonly redisUrl: string;
  readonly amqpUrl?: string | undefined;
  readonly workerPid: number;
}

async function plainValues({ options, redisUrl, amqpUrl = '', workerPid }: PythonWorker): Promise<Values> {
  const queue = { name: poolQueueInRedis, redisUrl, rabbit: { url: amqpUrl, workerPid } };
  const drained = await drainRateWithCpu(queue, { task: 'noop', tasks: 3 * sharedMembers(options) }, workerPid);
  return { plainPool: drained.perSecond, plainCpu: drained.cpuMicros };
}
