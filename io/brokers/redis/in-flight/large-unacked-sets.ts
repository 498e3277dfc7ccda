// Reads and caches the delivery tags of Celery workers that hold very many messages, such as tasks that wait for their
// eta. Reading all tags in one call would block other Redis clients for too long, so they are read in batches. They are
// read again only rarely, unless the worker's number of messages changes.
import type { Redis } from 'ioredis';
import type { BrokerKeys } from '../../broker-keys.ts';
import { withBrokerErrors } from '../broker-errors.ts';
import { podUidOf } from '../../unacked-set.ts';
import type { UnackedSetTags } from '../depths/read-depths.ts';

const TAG_BATCH_SIZE = 5_000;
/** How long cached tags are used if the number of messages has changed, and how long otherwise. */
const CHANGED_TTL_MS = 1_000;
const UNCHANGED_TTL_MS = 10_000;

interface CachedTags {
  readonly tags: readonly string[];
  /** How many messages the unacked set held when the tags were read. */
  readonly count: number;
  readonly atMs: number;
}

export class LargeUnackedSets {
  readonly #client: Redis;
  readonly #keys: BrokerKeys;
  #cache = new Map<string, CachedTags>();

  constructor(client: Redis, keys: BrokerKeys) {
    this.#client = client;
    this.#keys = keys;
  }

  /** Adds the tags that a reading left out. Throws `BrokerUnavailable`. */
  async complete(
    unackedSets: readonly UnackedSetTags[],
    nowMs: number,
    cordoned: ReadonlyMap<string, number>,
  ): Promise<readonly UnackedSetTags[]> {
    const known = new Map<string, CachedTags>();
    for (const { name, count, tags } of unackedSets) {
      if (tags.length >= count) continue;
      const before = this.#cache.get(name);
      // A cordoned pod is removed if it seems idle.
      const changedTtlMs = cordoned.has(podUidOf(name)) ? 0 : CHANGED_TTL_MS;
      const forMs = before?.count === count ? UNCHANGED_TTL_MS : changedTtlMs;
      const isFresh = before !== undefined && nowMs - before.atMs < forMs;
      known.set(name, isFresh ? before : { tags: await this.#read(name), count, atMs: nowMs });
    }
    this.#cache = known;
    return unackedSets.map((unackedSet) => ({
      ...unackedSet,
      tags: known.get(unackedSet.name)?.tags ?? unackedSet.tags,
    }));
  }

  async #read(name: string): Promise<readonly string[]> {
    const index = this.#keys.unackedSet(name).unackedIndex;
    const tags = new Set<string>();
    // From the newest to the oldest, so that a message that is removed meanwhile does not cause another to be skipped.
    for (let at = 0; ; at += TAG_BATCH_SIZE) {
      const part = await withBrokerErrors(this.#client.zrevrange(index, at, at + TAG_BATCH_SIZE - 1));
      for (const tag of part) tags.add(tag);
      if (part.length < TAG_BATCH_SIZE) return [...tags];
    }
  }
}
