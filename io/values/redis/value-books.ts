import { randomUUID } from 'node:crypto';
import type { Redis } from 'ioredis';
import { writeBounded, writeWithReserve } from '../../redis/full-redis.ts';
import { pathOf, ValueStoreFailure, type ValuePlace, type ValueStore } from '../value-store.ts';

/** Two sets below the prefix of the results: the runs that may have values, and those that workers are to clear. */
export const valueRunsKey = 'arp:values';
export const leftValuesKey = `${valueRunsKey}:left`;
/** What a worker last found wrong with the volume. Only workers mount it, so the operator learns it here. */
export const volumeTroubleKey = `${valueRunsKey}:trouble`;
/** Longer than the longest pause between two tries to store a value. */
export const volumeTroubleMs = 90_000;

/** Values that the operator has left to workers to delete. */
export interface LeftValues {
  readonly run: string;
  /** Another one each time, so that a worker that has deleted them cannot take back a later request. */
  readonly request: string;
}

/**
 * The runs that may have objects in the value store. Workers enter a run before they store its first value, so that the
 * operator finds what it has to delete without a look at the store.
 */
export class ValueBooks {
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

  /** Notes why a value could not be put on the volume. Without a text: one could. */
  async noteTrouble(text?: string): Promise<void> {
    if (text === undefined) await this.#redis.del(this.#troubleKey);
    else await this.#redis.set(this.#troubleKey, text, 'PX', volumeTroubleMs);
  }

  async trouble(): Promise<string | undefined> {
    return (await this.#redis.get(this.#troubleKey)) ?? undefined;
  }
}

/** A value store that keeps such books. */
export class BookedValueStore implements ValueStore {
  readonly #store: ValueStore;
  readonly #books: ValueBooks;

  constructor(store: ValueStore, books: ValueBooks) {
    this.#store = store;
    this.#books = books;
  }

  get url(): string {
    return this.#store.url;
  }

  async put(place: ValuePlace, content: Buffer): Promise<void> {
    pathOf(place); // Throws before anything else if the place is none.
    await this.#enter(place.run);
    await this.#store.put(place, content);
    // A large value takes seconds. If the Workflow was deleted meanwhile, the operator has removed the run from the books.
    await this.#enter(place.run);
  }

  get(place: ValuePlace): Promise<Buffer | undefined> {
    return this.#store.get(place);
  }

  /** Removes the objects first: after a failure, the run is still in the books. */
  async removeRun(run: string): Promise<void> {
    await this.#store.removeRun(run);
    await this.#books.remove(run);
  }

  async #enter(run: string): Promise<void> {
    try {
      await this.#books.enter(run);
    } catch (error) {
      throw new ValueStoreFailure(`the Redis of the results did not answer: ${(error as Error).message}`, {
        cause: error,
      });
    }
  }
}
