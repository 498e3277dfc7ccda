// Counts, inspects and purges the messages that wait (are parked) in the per-key queues of one TaskQueue in Redis, for
// commands that show a queue's contents to users. It wraps the Lua scripts of this folder.
import type { Redis } from 'ioredis';
import type { KeyCount, KeyCounts } from '#core/queues/contents/waiting/busiest-keys.ts';
import type { KeyCycle } from '#core/resources/queue-contents/parked.ts';
import { redisScript } from '../../redis/redis-script.ts';
import { BrokerKeys } from '../broker-keys.ts';
import { countKeysLua, countParkedLua, findCyclesLua, purgeParkedLua } from '../lua-scripts.ts';
import type { ParkedCount, ParkedMessages } from '../queue-contents.ts';
import { withBrokerErrors } from '../redis/broker-errors.ts';

const countParked = redisScript(countParkedLua);
const countKeys = redisScript(countKeysLua);
const findCycles = redisScript(findCyclesLua);
const purgeParked = redisScript(purgeParkedLua);

/**
 * The maximum number of script calls for counting a queue's messages by key. One call scans about a hundred keys of
 * each Redis set. The limit matters because pages that show the counts request them repeatedly.
 */
const MAX_SCRIPT_CALLS = 500;

type KeyPage = readonly [
  cursors: readonly string[],
  keys: readonly (readonly [key: string, lined: number, running: number])[],
  calls: readonly (readonly [name: string, key: string, outside: number, merged: number])[],
];

/** The parked messages of one queue. Methods throw `BrokerUnavailable`. */
export class ParkedContents implements ParkedMessages {
  readonly #client: Redis;
  readonly #location: readonly [prefix: string, queue: string];

  constructor({ client, prefix }: { readonly client: Redis; readonly prefix: string }, queue: string) {
    this.#client = client;
    this.#location = [prefix, queue];
  }

  /** Returns only the number of parked messages, which needs no script. */
  size(): Promise<number> {
    const [prefix, queue] = this.#location;
    return withBrokerErrors(this.#client.hlen(`${new BrokerKeys(prefix).keyQueues(queue)}texts`));
  }

  async count(): Promise<ParkedCount | undefined> {
    const found = (await withBrokerErrors(countParked.run(this.#client, [], this.#location))) as
      | [number, number, number]
      | null;
    return found === null ? undefined : { parked: found[0], merged: found[1], isFull: found[2] === 1 };
  }

  async keys(maxCalls = MAX_SCRIPT_CALLS): Promise<KeyCounts> {
    const keys = new Map<string, KeyCount>();
    const calls = new Map<string, KeyPage[2][number]>();
    let cursors: readonly string[] = [];
    let isWhole: boolean = false;
    for (let made = 0; made < maxCalls && !isWhole; made += 1) {
      const page = (await withBrokerErrors(
        countKeys.run(this.#client, [], [...this.#location, ...cursors]),
      )) as KeyPage;
      for (const [key, waiting, running] of page[1]) keys.set(key, { key, waiting, running, merged: 0 });
      for (const each of page[2]) calls.set(each[0], each);
      cursors = page[0];
      isWhole = page[0].every((cursor) => cursor === '-');
    }
    for (const [, key, outside, merged] of calls.values()) {
      const before = keys.get(key) ?? { key, waiting: 0, running: 0, merged: 0 };
      keys.set(key, { ...before, waiting: before.waiting + outside + merged, merged: before.merged + merged });
    }
    return { keys: [...keys.values()].filter(({ waiting, running }) => waiting + running > 0), isWhole };
  }

  async cycles(): Promise<readonly KeyCycle[]> {
    const found = (await withBrokerErrors(findCycles.run(this.#client, [], this.#location))) as [
      KeyCycle['rule'],
      string,
      string,
    ][];
    return found.map(([rule, running, waiting]) => ({ rule, running, waiting }));
  }

  /** Removes the messages that are parked now. Those that arrive later stay. */
  async purge(): Promise<void> {
    for (let upTo: readonly number[] = []; upTo[0] !== 0;)
      upTo = [Number(await withBrokerErrors(purgeParked.run(this.#client, [], [...this.#location, ...upTo])))];
  }
}
