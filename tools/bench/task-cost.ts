// Measures the CPU time per no-op task of several workers and of Redis, in alternating rounds. The benchmark row
// `task-cost` uses it to compare variants of a worker.
import { Redis } from 'ioredis';
import { drainRate } from './drain-rate.ts';
import { median } from './percentile.ts';
import { cpuMicros, treeCpuMicros } from './process-usage.ts';

/** A worker that is measured. */
export type Contender = {
  readonly queue: string;
  /** Its main process. */
  readonly pid: number;
};

/** The CPU time of one no-op in each round, in microseconds. */
export type TaskCost = {
  /** All processes of the worker. */
  readonly worker: number[];
  /** Its main process, which is the bottleneck of a Celery worker with many processes. */
  readonly main: number[];
  readonly redis: number[];
};

export type CostRounds = { readonly redisUrl: string; readonly rounds: number; readonly tasks: number };

/**
 * The workers alternate, so that other load on the machine affects all of them alike. The first round is a warm-up and
 * is discarded.
 */
export async function taskCosts(
  contenders: readonly Contender[],
  { redisUrl, rounds, tasks }: CostRounds,
): Promise<readonly TaskCost[]> {
  const redis = new Redis(redisUrl);
  const measured = contenders.map((each) => ({ ...each, cost: { worker: [], main: [], redis: [] } as TaskCost }));
  try {
    for (let round = 0; round <= rounds; round += 1) {
      for (const { queue, pid, cost } of round % 2 === 0 ? measured : measured.toReversed()) {
        const read = async () => ({
          worker: treeCpuMicros(pid),
          main: cpuMicros(pid),
          redis: await redisMicros(redis),
        });
        const before = await read();
        await drainRate({ redisUrl, name: queue }, 'noop', tasks);
        const after = await read();
        cost.worker.push((after.worker - before.worker) / tasks);
        cost.main.push((after.main - before.main) / tasks);
        cost.redis.push((after.redis - before.redis) / tasks);
      }
    }
    return measured.map(({ cost }) => ({
      worker: cost.worker.slice(1),
      main: cost.main.slice(1),
      redis: cost.redis.slice(1),
    }));
  } finally {
    redis.disconnect();
  }
}

/** By how many percent a worker is slower than another: the median of the rounds. */
export function percentSlower(one: readonly number[], other: readonly number[]): number {
  return median(one.map((value, round) => 100 * (1 - (other[round] ?? Number.NaN) / value)));
}

async function redisMicros(redis: Redis): Promise<number> {
  const seconds = [...(await redis.info('cpu')).matchAll(/^used_cpu_(?:sys|user):([\d.]+)/gm)];
  return seconds.reduce((sum, [, each]) => sum + Number(each) * 1e6, 0);
}
