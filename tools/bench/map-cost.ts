// Measures the time, the operator's CPU time, and the memory of operator and Redis that one large map needs.
import type { Redis } from 'ioredis';
import type { Bench } from './bench.ts';
import { mapOf } from './canvases.ts';
import { peakWhile } from './peak.ts';
import { cpuSeconds, residentMb } from './process-usage.ts';

export interface MapCost {
  /** From sending the POST until a watch shows the end. */
  readonly seconds: number;
  readonly operatorSeconds: number;
  /** The operator's peak resident memory. */
  readonly operatorMb: number;
  /** The peak memory of Redis, above what it used before. */
  readonly redisMb: number;
}

/** Runs one map of no-ops as the Workflow of this name. */
export async function mapCost({ feed, redis, operatorPid }: Bench, name: string, members: number): Promise<MapCost> {
  const before = { redis: await usedMb(redis), cpu: cpuSeconds(operatorPid) };
  let operatorMb = 0;
  const sample = (): Promise<number> => {
    operatorMb = Math.max(operatorMb, residentMb(operatorPid));
    return usedMb(redis);
  };
  const { peak, value } = await peakWhile(sample, () => feed.run(name, mapOf(members)));
  const operatorSeconds = cpuSeconds(operatorPid) - before.cpu;
  return { seconds: value.sentToEndMs / 1000, operatorSeconds, operatorMb, redisMb: peak - before.redis };
}

/** The `used_memory` that Redis reports, in MB. */
export async function usedMb(redis: Redis): Promise<number> {
  return Number(/used_memory:(\d+)/.exec(await redis.info('memory'))?.[1]) / 1e6;
}
