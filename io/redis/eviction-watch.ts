// Detects whether a Redis server may evict keys under memory pressure, or has done so. Eviction silently loses tasks
// and results, so the operator warns about it.
import type { Redis } from 'ioredis';
import { parseInfo, type ServerInfo } from './server-info.ts';

/** A warning that a server evicts keys. `says` completes a sentence whose subject is the server. */
export interface Eviction {
  readonly reason: 'RedisMayEvict' | 'KeysEvicted';
  readonly says: string;
}

/** How long evictions are reported after the last one. */
const reportForMs = 3_600_000;
const advice = 'set maxmemory-policy to noeviction, and keep caches on another server';

/** Uses `INFO`, because managed services forbid `CONFIG`. */
export class EvictionWatch {
  readonly #redis: Redis;
  #info: ServerInfo;
  #evictedAtMs: number | undefined;

  constructor(redis: Redis, info: ServerInfo) {
    this.#redis = redis;
    this.#info = info;
  }

  /**
   * The current warning, if any. Its text has no count, so that it stays the same while the server goes on evicting.
   */
  get found(): Eviction | undefined {
    const policy = this.#info.get('maxmemory_policy');
    const mayEvict = policy !== undefined && policy !== 'noeviction' && this.#info.get('maxmemory') !== '0';
    if (this.#evictedAtMs !== undefined) {
      const adviceSuffix = mayEvict ? `; its policy is ${policy}: ${advice}` : '';
      const says = `has evicted keys within the last hour (evicted_keys grew), so results and past runs may be gone${adviceSuffix}`;
      return { reason: 'KeysEvicted', says };
    }
    if (!mayEvict) return undefined;
    const lost = policy.startsWith('volatile') ? 'results and past runs' : 'waiting tasks, runs and results';
    const says = `has maxmemory-policy ${policy}, so it deletes ${lost} when its memory is full: ${advice}`;
    return { reason: 'RedisMayEvict', says };
  }

  async poll(nowMs: number): Promise<void> {
    const info = parseInfo(await this.#redis.info());
    if (Number(info.get('evicted_keys')) > Number(this.#info.get('evicted_keys'))) this.#evictedAtMs = nowMs;
    else if (nowMs - (this.#evictedAtMs ?? nowMs) >= reportForMs) this.#evictedAtMs = undefined;
    this.#info = info;
  }
}
