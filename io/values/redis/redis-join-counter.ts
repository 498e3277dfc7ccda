// The `JoinCounter` in Redis: lets workers add up the result sizes of a join's members (such as a chord's header), and
// read the results that a run retains.
import type { Redis } from 'ioredis';
import type { JsonText } from '#core/base/json-text.ts';
import { countJoinedLua } from '#io/brokers/lua-scripts.ts';
import { RunKeys } from '#io/runs/run-keys.ts';
import { withReserve } from '../../redis/full-redis.ts';
import type { JoinCounter } from '../join-counter.ts';

/** The key of a run's join counts, a hash under the result prefix. */
export function joinCountsKey(run: string): string {
  return `arp:j:${run}`;
}

export class RedisJoinCounter implements JoinCounter {
  readonly #redis: Redis;
  readonly #prefix: string;

  /** `prefix` is the connection's `resultKeyPrefix`. */
  constructor(redis: Redis, prefix: string) {
    this.#redis = redis;
    this.#prefix = prefix;
  }

  async count(run: string, key: string, member: string, bytes: number): Promise<number> {
    return Number(
      await this.#redis.eval(withReserve(countJoinedLua), 1, this.#prefix + joinCountsKey(run), key, member, bytes),
    );
  }

  async readRetained(run: string, fields: readonly string[]): Promise<readonly (JsonText | undefined)[]> {
    const texts = await this.#redis.hmget(new RunKeys(this.#prefix).kept(run), ...fields);
    return texts.map((text) => (text ?? undefined) as JsonText | undefined);
  }
}
