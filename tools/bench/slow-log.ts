// Finds the command or script that has blocked a Redis for the longest time, by its SLOWLOG.
import type { Redis } from 'ioredis';
import { progress } from './progress.ts';

/** Shorter commands are not logged, and count as 0. */
const THRESHOLD_MICROSECONDS = 500;

type Entry = readonly [id: number, at: number, microseconds: number, words: readonly string[]];

/** Resolves to the milliseconds of the longest command during `work`. That is elapsed time, not processor time. */
export async function longestCommandMs(redis: Redis, work: () => Promise<unknown>): Promise<number> {
  await redis.config('SET', 'slowlog-log-slower-than', THRESHOLD_MICROSECONDS);
  await redis.config('SET', 'slowlog-max-len', 100_000);
  await redis.slowlog('RESET');
  await work();
  const [longest] = ((await redis.slowlog('GET', 100_000)) as Entry[]).toSorted((one, other) => other[2] - one[2]);
  await redis.config('SET', 'slowlog-max-len', 128);
  if (longest === undefined) return 0;
  const [, , microseconds, words] = longest;
  progress(`  longest command, ${(microseconds / 1_000).toFixed(1)} ms: ${JSON.stringify(words).slice(0, 160)}`);
  return microseconds / 1_000;
}
