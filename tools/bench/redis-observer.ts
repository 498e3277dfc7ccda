// Times runs from outside, through Redis notifications, so that the benchmark measures Arpeggio and Celery in the same
// way: from the push of a run's first message to the publication of its final result.
import { Redis } from 'ioredis';
import { until } from '../cluster/kube-api.ts';
import { median } from './percentile.ts';

const NOTIFICATION_TIMEOUT_MS = 60_000;

/**
 * Records when a queue's list was pushed to, and when each result was published. One connection receives both, so they
 * arrive in the order in which they happened in Redis.
 */
export class RedisObserver {
  readonly #subscriber: Redis;
  readonly pushesMs: number[] = [];
  readonly resultsMs = new Map<string, number>();

  private constructor(subscriber: Redis) {
    this.#subscriber = subscriber;
  }

  /**
   * Observes the list of one queue in this database. Turns on keyspace notifications for lists, which cost Redis a
   * little time.
   */
  static async open(redisUrl: string, queue: string): Promise<RedisObserver> {
    const subscriber = new Redis(redisUrl);
    await subscriber.config('SET', 'notify-keyspace-events', 'Kl');
    const observer = new RedisObserver(subscriber);
    const list = `__keyspace@${new URL(redisUrl).pathname.slice(1)}__:${queue}`;
    subscriber.on('pmessage', (_pattern: string, channel: string, text: string) => {
      const nowMs = performance.now();
      if (channel !== list) observer.resultsMs.set(channel.slice('celery-task-meta-'.length), nowMs);
      else if (text === 'lpush') observer.pushesMs.push(nowMs);
    });
    await subscriber.psubscribe(list, 'celery-task-meta-*');
    return observer;
  }

  /**
   * The durations of consecutive runs: from the first push after the previous run until the run's final result is
   * published. Waits for notifications that have not arrived yet.
   */
  async spansMs(finalIds: readonly string[]): Promise<number[]> {
    await until('every final result is announced', NOTIFICATION_TIMEOUT_MS, () =>
      Promise.resolve(finalIds.every((id) => this.resultsMs.has(id))),
    );
    let before = 0;
    return finalIds.map((id) => {
      const end = this.resultsMs.get(id) ?? Number.NaN;
      const start = this.pushesMs.find((atMs) => atMs > before) ?? Number.NaN;
      before = end;
      return end - start;
    });
  }

  async close(): Promise<void> {
    await this.#subscriber.config('SET', 'notify-keyspace-events', '').catch(() => undefined);
    this.#subscriber.disconnect();
  }
}

/** The median duration of consecutive runs, as observed in Redis. `run` returns the task ids of their final results. */
export async function observedMs(
  redisUrl: string,
  queue: string,
  run: () => Promise<readonly string[]>,
): Promise<number> {
  const observer = await RedisObserver.open(redisUrl, queue);
  try {
    return median(await observer.spansMs(await run()));
  } finally {
    await observer.close();
  }
}
