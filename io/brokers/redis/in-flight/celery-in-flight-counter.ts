// Counts the in-flight messages of Celery workers by worker and queue, for the operator's reading of queue depths. Each
// message's queue and eta are read from Redis once, and then cached by tag.
import type { Redis } from 'ioredis';
import { msOf } from '#core/base/iso-date.ts';
import { redisScript } from '../../../redis/redis-script.ts';
import { readEntryTailsLua } from '../../lua-scripts.ts';
import type { InFlightCount } from '../../broker-depths.ts';
import type { BrokerKeys } from '../../broker-keys.ts';
import { parseUnackedSet } from '../../unacked-set.ts';
import { withBrokerErrors } from '../broker-errors.ts';
import { CeleryQueueResolver, routingIn } from './celery-queue-resolver.ts';
import { LargeUnackedSets } from './large-unacked-sets.ts';
import type { UnackedSetTags } from '../depths/read-depths.ts';

const TAG_BATCH_SIZE = 500;

const readEntryTails = redisScript(readEntryTailsLua);

/** The facts about a Celery worker's in-flight message that never change. */
interface HeldMessage {
  readonly queue: string;
  /** When its task may start, in milliseconds since 1970. */
  readonly dueMs: number;
}

export class CeleryInFlightCounter {
  readonly #client: Redis;
  readonly #keys: BrokerKeys;
  readonly #queues: CeleryQueueResolver;
  readonly #largeSets: LargeUnackedSets;
  #cache = new Map<string, HeldMessage>();

  constructor(client: Redis, keys: BrokerKeys) {
    this.#client = client;
    this.#keys = keys;
    this.#queues = new CeleryQueueResolver(client, keys);
    this.#largeSets = new LargeUnackedSets(client, keys);
  }

  /**
   * Counts the messages by worker and queue. Messages that wait for their eta are not counted, but their worker is
   * listed, with 0 if it holds nothing else. Throws `BrokerUnavailable`.
   */
  async count(
    read: readonly UnackedSetTags[],
    nowMs: number,
    cordoned: ReadonlyMap<string, number> = new Map(),
  ): Promise<readonly InFlightCount[]> {
    const complete = await this.#largeSets.complete(read, nowMs, cordoned);
    const unackedSets = complete.flatMap(({ name, tags }) => {
      const unackedSet = parseUnackedSet(name);
      return unackedSet === undefined ? [] : [{ unackedSet, tags }];
    });
    const newest = new Map<string, number>();
    for (const { unackedSet } of unackedSets)
      newest.set(unackedSet.podUid, Math.max(unackedSet.n, newest.get(unackedSet.podUid) ?? 0));
    await this.readNew(complete);
    // Messages that are no longer in flight are evicted.
    const known = this.#cache;
    this.#cache = new Map();
    return unackedSets.flatMap(({ unackedSet, tags }) => {
      const counts = new Map<string, number>();
      for (const tag of tags) {
        const message = known.get(tag);
        if (message === undefined) continue;
        this.#cache.set(tag, message);
        counts.set(message.queue, (counts.get(message.queue) ?? 0) + (message.dueMs > nowMs ? 0 : 1));
      }
      const isOver = unackedSet.n < (newest.get(unackedSet.podUid) ?? 0);
      return [...counts].map(([queue, count]) => ({
        podUid: unackedSet.podUid,
        incarnation: unackedSet.n,
        queue,
        count,
        ...(isOver ? { isOver } : {}),
      }));
    });
  }

  /** Reads and caches the messages that are new. Throws `BrokerUnavailable`. */
  async readNew(unackedSets: readonly Pick<UnackedSetTags, 'name' | 'tags'>[]): Promise<void> {
    const fresh = unackedSets.flatMap(({ name, tags }) =>
      tags.filter((tag) => !this.#cache.has(tag)).map((tag) => ({ name, tag })),
    );
    for (let at = 0; at < fresh.length;) at += await this.#readFirst(fresh.slice(at, at + TAG_BATCH_SIZE));
  }

  /** Resolves to the number of messages that one call has covered. */
  async #readFirst(messages: readonly { readonly name: string; readonly tag: string }[]): Promise<number> {
    const keys = messages.map(({ name }) => this.#keys.unackedSet(name).unacked);
    const tags = messages.map(({ tag }) => tag);
    const tails = (await withBrokerErrors(readEntryTails.run(this.#client, keys, tags))) as string[];
    for (const [index, { name, tag }] of messages.slice(0, tails.length / 2).entries()) {
      const [end = '', eta = ''] = tails.slice(index * 2, index * 2 + 2);
      const routing = routingIn(end);
      const queue = routing && (await this.#queues.queueOf(name, routing));
      if (queue !== undefined) this.#cache.set(tag, { queue, dueMs: dueMsOf(eta) });
    }
    return tails.length / 2;
  }
}

/** A message without a readable eta is due immediately. */
function dueMsOf(eta: string): number {
  return eta === '' ? -Infinity : msOf(eta) || -Infinity;
}
