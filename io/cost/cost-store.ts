// Reads the accumulated costs (time of worker slots and GPUs) of one namespace's pods, runs and pools from Redis, and
// names their keys. Only `aggregateCost` writes them.
import type { Redis } from 'ioredis';
import { jsonIn } from '#core/base/json-fields.ts';
import { addPoolUsage, emptyPoolUsage, type PoolUsage } from '#core/reports/cost/charges.ts';
import { isPodAccount, type PodAccount } from '#core/reports/cost/pod-account.ts';
import { unpackRunCost, type RunCost } from '#core/reports/cost/run-cost.ts';
import { withBrokerErrors } from '../brokers/redis/broker-errors.ts';

interface CostStoreLocation {
  readonly client: Redis;
  /** The connection's `resultKeyPrefix`. */
  readonly prefix: string;
  readonly namespaceUid: string;
}

/** How many hash fields one command fetches. */
const fieldBatchSize = 500;

/** The costs of one namespace. Its methods throw `BrokerUnavailable`. */
export class CostStore {
  readonly #client: Redis;
  readonly #keyPrefix: string;

  constructor({ client, prefix, namespaceUid }: CostStoreLocation) {
    this.#client = client;
    this.#keyPrefix = `${prefix}arp:cost:${namespaceUid}:`;
  }

  /**
   * `pods` has the accounts by pod name, and `runs` the costs by `run48`. `order` sorts these runs by their last
   * charge. A number is a day, whose hash has the usage of each pool.
   */
  keyOf(part: 'pods' | 'runs' | 'order' | number): string {
    return this.#keyPrefix + (typeof part === 'string' ? part : `day:${part}`);
  }

  /** Reads the accounts of the given pods, or of all. */
  accounts(pods?: readonly string[]): Promise<Map<string, PodAccount>> {
    return this.#read(this.keyOf('pods'), pods, (text) => {
      const value = jsonIn(text) ?? {};
      return isPodAccount(value) ? value : undefined;
    });
  }

  runs(runs: readonly string[]): Promise<Map<string, RunCost>> {
    return this.#read(this.keyOf('runs'), runs, unpackRunCost);
  }

  /** The costs of the most recently charged runs. */
  async latestRuns(limit: number): Promise<Map<string, RunCost>> {
    return this.runs(await withBrokerErrors(this.#client.zrange(this.keyOf('order'), String(-limit), '-1')));
  }

  /** Reads one day's usage of the given pools, or of all. */
  pools(day: number, pools?: readonly string[]): Promise<Map<string, PoolUsage>> {
    return this.#read(this.keyOf(day), pools, (text) => addPoolUsage(emptyPoolUsage(), jsonIn(text) ?? undefined));
  }

  /**
   * The runs beyond the `limit` that were charged last, if they are a tenth more, so that they go in bulk. Otherwise those
   * that were last charged before `oldestMs`.
   */
  async surplusRuns(limit: number, oldestMs: number): Promise<readonly string[]> {
    const key = this.keyOf('order');
    const surplus = (await withBrokerErrors(this.#client.zcard(key))) - limit;
    if (surplus > limit / 10) return withBrokerErrors(this.#client.zrange(key, '0', String(surplus - 1)));
    return oldestMs > 0 ? withBrokerErrors(this.#client.zrangebyscore(key, 0, oldestMs)) : [];
  }

  async #read<Value>(
    key: string,
    wanted: readonly string[] | undefined,
    decode: (text: string) => Value | undefined,
  ): Promise<Map<string, Value>> {
    const fields = wanted ?? (await withBrokerErrors(this.#client.hkeys(key)));
    const values = new Map<string, Value>();
    for (let from = 0; from < fields.length; from += fieldBatchSize) {
      const texts = await withBrokerErrors(this.#client.hmget(key, ...fields.slice(from, from + fieldBatchSize)));
      texts.forEach((text, at) => {
        const value = text === null ? undefined : decode(text);
        if (value !== undefined) values.set(fields[from + at] ?? '', value);
      });
    }
    return values;
  }
}
