// Holds this operator's fencing tokens, one for each of the 256 groups (shards) into which the runs of a Redis are
// divided. The store refuses a write with an outdated token, so two operators that both lead do no harm, however wrong
// their clocks are.
import type { RunStore } from '#io/runs/run-store.ts';

/** Number of shards among which the runs of a home are divided. It never changes. */
export const shardCount = 256;

/** Acquires shards, and remembers their fencing tokens. */
export class Shards {
  readonly #store: RunStore;
  readonly #fences = new Map<number, number>();

  constructor(store: RunStore) {
    this.#store = store;
  }

  /** Throws `RunStoreUnavailable`. */
  async takeAll(): Promise<void> {
    await Promise.all(Array.from({ length: shardCount }, (_, shard) => this.take(shard)));
  }

  /** Takes a shard, also from another operator. Throws `RunStoreUnavailable`. */
  async take(shard: number): Promise<number> {
    const fence = await this.#store.takeShard(shard);
    this.#fences.set(shard, fence);
    return fence;
  }

  /**
   * The fencing token of a shard. It is 0 while this operator has not taken the shard; every store refuses 0 once any
   * operator took it.
   */
  fence(shard: number): number {
    return this.#fences.get(shard) ?? 0;
  }
}
