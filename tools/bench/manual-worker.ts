// A fake worker for the benchmark's probe queue. It claims messages and stores their results only on request, so that a
// row can keep tasks in flight and decide when they end.
import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';
import { decodeTaskMessage } from '#core/celery/decode-task-message.ts';
import { RedisResultStore } from '#io/results/redis/redis-result-store.ts';
import { probeQueue } from './bench.ts';
import { encodeNullResult } from './success-result.ts';

const CLAIM_BATCH_SIZE = 500;
const POLL_INTERVAL_MS = 5;
/** Kombu's hash of claimed messages. The operator considers a message lost if it is neither there nor in its queue. */
const UNACKED = 'unacked';

export class ManualWorker {
  readonly #redis: Redis;
  readonly #store: RedisResultStore;

  constructor(redisUrl: string) {
    this.#redis = new Redis(redisUrl);
    const openSubscriber = (): Redis => new Redis(redisUrl);
    this.#store = new RedisResultStore({ client: this.#redis, openSubscriber, prefix: '' });
  }

  /** Claims `count` messages and resolves with their task ids. Rejects when they do not arrive in time. */
  async claim(count: number, withinMs: number): Promise<readonly string[]> {
    const endMs = performance.now() + withinMs;
    const ids: string[] = [];
    while (ids.length < count) {
      const popped = (await this.#redis.rpop(probeQueue, Math.min(CLAIM_BATCH_SIZE, count - ids.length))) ?? [];
      const entries = popped.map((text) => [idOf(text), `[${text},"","${probeQueue}"]`] as const);
      if (entries.length > 0) await this.#redis.hset(UNACKED, new Map(entries));
      ids.push(...entries.map(([id]) => id));
      if (popped.length === 0) await sleep(POLL_INTERVAL_MS);
      if (performance.now() > endMs) throw new Error(`${ids.length} of ${count} messages came within ${withinMs} ms`);
    }
    return ids;
  }

  /** Stores a null result for each of these tasks in one call, and acknowledges their messages. */
  async complete(ids: readonly string[]): Promise<void> {
    await this.#store.store(ids.map((id) => ({ id, text: encodeNullResult(id) })));
    await this.#redis.hdel(UNACKED, ...ids);
  }

  close(): void {
    this.#redis.disconnect();
  }
}

function idOf(text: string): string {
  const message = decodeTaskMessage(text);
  if (!message.ok) throw new Error(`a message that cannot be read: ${JSON.stringify(message.error)}`);
  return message.value.id;
}
