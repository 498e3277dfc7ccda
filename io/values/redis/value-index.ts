// An index in Redis of the runs that have large values (results in S3 or on a volume), by which the operator finds the
// values to delete. The operator cannot mount volumes, so deletion requests and volume errors also pass through here.
import { randomUUID } from 'node:crypto';
import type { Redis } from 'ioredis';
import { writeBounded, writeWithReserve } from '../../redis/full-redis.ts';
import { pathOf, ValueStoreFailure, type ValueLocation, type ValueStore } from '../value-store.ts';

/** Two sets under the result prefix: the runs that may have values, and those whose values workers are to delete. */
export const valueRunsKey = 'arp:values';
export const deletionRequestsKey = `${valueRunsKey}:left`;
/** The last error that a worker had with the volume. Only workers mount it, so the operator reads the error here. */
export const volumeErrorKey = `${valueRunsKey}:trouble`;
/** Longer than the longest pause between two tries to store a value. */
export const volumeErrorTtlMs = 90_000;

/** The operator's request that workers delete the values of a run. */
export interface ValueDeletionRequest {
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
  readonly #deletionRequestsKey: string;
  readonly #volumeErrorKey: string;

  /** `prefix` is the connection's `resultKeyPrefix`. */
  constructor(redis: Redis, prefix: string) {
    this.#redis = redis;
    this.#key = prefix + valueRunsKey;
    this.#deletionRequestsKey = prefix + deletionRequestsKey;
    this.#volumeErrorKey = prefix + volumeErrorKey;
  }

  async register(run: string): Promise<void> {
    await writeWithReserve(this.#redis, [['SADD', this.#key, run]]);
  }

  runs(): Promise<readonly string[]> {
    return this.#redis.smembers(this.#key);
  }

  async remove(run: string): Promise<void> {
    await this.#redis.srem(this.#key, run);
  }

  /** Asks workers to delete the values of this run. */
  async requestDeletion(run: string): Promise<void> {
    const entry = `${run} ${randomUUID()}`;
    await writeBounded(this.#redis, [
      ['SREM', this.#key, run],
      ['SADD', this.#deletionRequestsKey, entry],
    ]);
  }

  async nextDeletionRequest(): Promise<ValueDeletionRequest | undefined> {
    const entry = await this.#redis.srandmember(this.#deletionRequestsKey);
    const [run = '', request = ''] = entry?.split(' ') ?? [];
    return entry === null ? undefined : { run, request };
  }

  async finish({ run, request }: ValueDeletionRequest): Promise<void> {
    await this.#redis.srem(this.#deletionRequestsKey, `${run} ${request}`);
  }

  /** Records why a value could not be written to the volume. Without a text, clears the error. */
  async setVolumeError(text?: string): Promise<void> {
    if (text === undefined) await this.#redis.del(this.#volumeErrorKey);
    else await this.#redis.set(this.#volumeErrorKey, text, 'PX', volumeErrorTtlMs);
  }

  async volumeError(): Promise<string | undefined> {
    return (await this.#redis.get(this.#volumeErrorKey)) ?? undefined;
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
    await this.#register(location.run);
    await this.#store.put(location, content);
    // Storing a large value takes seconds. If the Workflow was deleted meanwhile, the operator has removed the run from
    // the index.
    await this.#register(location.run);
  }

  get(location: ValueLocation, bytes?: number): Promise<Buffer | undefined> {
    return this.#store.get(location, bytes);
  }

  /** Removes the objects first, so that after a failure the run is still in the index. */
  async removeRun(run: string): Promise<void> {
    await this.#store.removeRun(run);
    await this.#index.remove(run);
  }

  async #register(run: string): Promise<void> {
    try {
      await this.#index.register(run);
    } catch (error) {
      throw new ValueStoreFailure(`the result store (Redis) did not respond: ${(error as Error).message}`, {
        cause: error,
      });
    }
  }
}
