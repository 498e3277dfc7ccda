// Counts the in-flight messages of Celery workers by worker and queue, for the operator's reading of queue depths. Each
// message's queue and eta are read from Redis once, and then cached by tag.
import type { Redis } from 'ioredis';
import { chunksOf } from '#core/base/chunks.ts';
import { msOf } from '#core/base/iso-date.ts';
import { redisScript } from '../../../redis/redis-script.ts';
import { readEntryTailsLua } from '../../lua-scripts.ts';
import type { InFlightCount } from '../../broker-depths.ts';
import type { BrokerKeys } from '../../broker-keys.ts';
import { parseUnackedSet, type UnackedSet } from '../../unacked-set.ts';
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
  async count(read: readonly UnackedSetTags[], nowMs: number): Promise<readonly InFlightCount[]> {
    const unackedSets = (await this.#largeSets.complete(read, nowMs)).flatMap(({ name, tags }) => {
      const unackedSet = parseUnackedSet(name);
      return unackedSet === undefined ? [] : [{ unackedSet, tags }];
    });
    const newest = new Map<string, number>();
    for (const { unackedSet } of unackedSets)
      newest.set(unackedSet.podUid, Math.max(unackedSet.n, newest.get(unackedSet.podUid) ?? 0));
    await this.#refreshCache(unackedSets);
    return unackedSets.flatMap(({ unackedSet, tags }) => {
      const counts = new Map<string, number>();
      for (const tag of tags) {
        const message = this.#cache.get(tag);
        if (message === undefined) continue;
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

  /** Reads the messages that are new, and evicts those that are no longer in flight. */
  async #refreshCache(
    unackedSets: readonly { readonly unackedSet: UnackedSet; readonly tags: readonly string[] }[],
  ): Promise<void> {
    const known = new Map<string, HeldMessage>();
    const fresh: (readonly [unackedSet: UnackedSet, tag: string])[] = [];
    for (const { unackedSet, tags } of unackedSets) {
      for (const tag of tags) {
        const message = this.#cache.get(tag);
        if (message === undefined) fresh.push([unackedSet, tag]);
        else known.set(tag, message);
      }
    }
    for (const part of chunksOf(fresh, TAG_BATCH_SIZE)) {
      for (const [tag, message] of await this.#readMessages(part)) known.set(tag, message);
    }
    this.#cache = known;
  }

  async #readMessages(messages: readonly (readonly [UnackedSet, string])[]): Promise<readonly [string, HeldMessage][]> {
    const keys = messages.map(([{ name }]) => this.#keys.unackedSet(name).unacked);
    const tags = messages.map(([, tag]) => tag);
    const tails = (await withBrokerErrors(readEntryTails.run(this.#client, keys, tags))) as string[];
    const found: [string, HeldMessage][] = [];
    for (const [index, [{ name }, tag]] of messages.entries()) {
      const [end = '', eta = ''] = tails.slice(index * 2, index * 2 + 2);
      const routing = routingIn(end);
      const queue = routing && (await this.#queues.queueOf(name, routing));
      if (queue !== undefined) found.push([tag, { queue, dueMs: dueMsOf(eta) }]);
    }
    return found;
  }
}

/** A message without a readable eta is due immediately. */
function dueMsOf(eta: string): number {
  return eta === '' ? -Infinity : msOf(eta) || -Infinity;
}
