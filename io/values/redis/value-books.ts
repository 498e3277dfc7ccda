// An index in Redis of the runs that have large values (results in S3 or on a volume), by which the operator finds the
// values to delete. The operator cannot mount volumes, so deletion requests and volume errors also pass through here.
import { randomUUID } from 'node:crypto';
import type { Redis } from 'ioredis';
import { writeBounded, writeWithReserve } from '../../redis/full-redis.ts';
import { pathOf, ValueStoreFailure, type ValueLocation, type ValueStore } from '../value-store.ts';

/** Two sets under the result prefix: the runs that may have values, and those whose values workers are to delete. */
export const valueRunsKey = 'arp:values';
export const leftValuesKey = `${valueRunsKey}:left`;
/** The last error that a worker had with the volume. Only workers mount it, so the operator reads the error here. */
export const volumeTroubleKey = `${valueRunsKey}:trouble`;
/** Longer than the longest pause between two tries to store a value. */
export const volumeTroubleMs = 90_000;

/** The operator's request that workers delete the values of a run. */
export interface LeftValues {
  readonly run: string;
  /** Unique to each request, so that a worker that completes an earlier one cannot remove a later one. */
  readonly request: string;
}

/**
 * The runs that may have objects in the value store. Workers register a run before they store its first value, so that
 * the operator finds what it has to delete without listing the store.
 */
export class ValueIndex {
  readonly #redis: Redis;
  readonly #key: string;
  readonly #leftKey: string;
  readonly #troubleKey: string;

  /** `prefix` is the connection's `resultKeyPrefix`. */
  constructor(redis: Redis, prefix: string) {
    this.#redis = redis;
    this.#key = prefix + valueRunsKey;
    this.#leftKey = prefix + leftValuesKey;
    this.#troubleKey = prefix + volumeTroubleKey;
  }

  async enter(run: string): Promise<void> {
    await writeWithReserve(this.#redis, [['SADD', this.#key, run]]);
  }

  runs(): Promise<readonly string[]> {
    return this.#redis.smembers(this.#key);
  }

  async remove(run: string): Promise<void> {
    await this.#redis.srem(this.#key, run);
  }

  /** Asks workers to delete the values of this run. */
  async leaveToWorkers(run: string): Promise<void> {
    const entry = `${run} ${randomUUID()}`;
    await writeBounded(this.#redis, [
      ['SREM', this.#key, run],
      ['SADD', this.#leftKey, entry],
    ]);
  }

  async anyLeft(): Promise<LeftValues | undefined> {
    const entry = await this.#redis.srandmember(this.#leftKey);
    const [run = '', request = ''] = entry?.split(' ') ?? [];
    return entry === null ? undefined : { run, request };
  }

  async finish({ run, request }: LeftValues): Promise<void> {
    await this.#redis.srem(this.#leftKey, `${run} ${request}`);
  }

  /** Records why a value could not be written to the volume. Without a text, clears the error. */
  async setVolumeError(text?: string): Promise<void> {
    if (text === undefined) await this.#redis.del(this.#troubleKey);
    else await this.#redis.set(this.#troubleKey, text, 'PX', volumeTroubleMs);
  }

  async trouble(): Promise<string | undefined> {
    return (await this.#redis.get(this.#troubleKey)) ?? undefined;
  }
}

/** Wraps a value store, and keeps the index up to date. */
export class IndexedValueStore implements ValueStore {
  readonly #store: ValueStore;
  readonly #index: ValueIndex;

  constructor(store: ValueStore, index: ValueIndex) {
    this.#store = store;
    this.#index = index;
  }

  get url(): string {
    return this.#store.url;
  }

  async put(location: ValueLocation, content: Buffer): Promise<void> {
    pathOf(location); // Throws before any write if the location is invalid.
    await this.#enter(location.run);
    await this.#store.put(location, content);
    // Storing a large value takes seconds. If the Workflow was deleted meanwhile, the operator has removed the run from
    // the index.
    await this.#enter(location.run);
  }

  get(location: ValueLocation): Promise<Buffer | undefined> {
    return this.#store.get(location);
  }

  /** Removes the objects first, so that after a failure the run is still in the index. */
  async removeRun(run: string): Promise<void> {
    await this.#store.removeRun(run);
    await this.#index.remove(run);
  }

  async #enter(run: string): Promise<void> {
    try {
      await this.#index.enter(run);
    } catch (error) {
      throw new ValueStoreFailure(`the Redis of the results did not answer: ${(error as Error).message}`, {
        cause: error,
      });
    }
  }
}
