// Stores the trends of queues and pools in Redis: one sample per minute for the last day. Minutes are grouped into
// pages (one hash each), and a minute is stored as its difference from the previous one where possible.
import type { Redis } from 'ioredis';
import type { Sample } from '#core/trends/measures.ts';
import {
  pageAdditionOf,
  retainedMinutes,
  pageMinutes,
  pageOf,
  samplesIn,
  type MinuteOfObjects,
  type PageAddition,
} from '#core/trends/trend-codec.ts';
import { withBrokerErrors } from '../brokers/redis/broker-errors.ts';
import { redisScript } from '../redis/redis-script.ts';

/**
 * Appends one minute to a page. ARGV: the minute within the page, `!` if the entries are full values instead of
 * differences, the page's TTL in seconds, then UIDs and entries. Returns 0 for differences if the page does not end
 * with the previous minute: Redis has lost data, or a write came late. A minute that is already stored stays as it is.
 */
const append = redisScript(`
local place, seen = tonumber(ARGV[1]), redis.call('HGET', KEYS[1], 'seen') or ''
local last = tonumber(string.match(string.sub(seen, -5), '(%d+)!? $')) or -1
if last >= place then return -1 end
if ARGV[2] == '' and last ~= place - 1 then return 0 end
for at = 4, #ARGV, 2 do
  redis.call('HSET', KEYS[1], ARGV[at], (redis.call('HGET', KEYS[1], ARGV[at]) or '') .. ARGV[at + 1])
end
redis.call('HSET', KEYS[1], 'seen', seen .. ARGV[1] .. ARGV[2] .. ' ')
redis.call('EXPIRE', KEYS[1], ARGV[3])
return 1
`);

/** The parts of a connection that locate its trends. */
export interface TrendLocation {
  readonly results: Redis;
  readonly settings: { readonly resultKeyPrefix: string };
  readonly ref: { readonly namespace: string; readonly name: string };
}

/** The trends of one connection, in its results Redis. */
export class TrendStore {
  readonly #client: Redis;
  readonly #base: string;
  /** The last minute that this store has certainly written. */
  #lastWritten: MinuteOfObjects | undefined;

  constructor({ results, settings, ref }: TrendLocation) {
    this.#client = results;
    this.#base = `${settings.resultKeyPrefix}arp:trend:${ref.namespace}:${ref.name}:`;
  }

  /** Stores a minute with one command. If that fails, the minute is a gap. */
  async add(minute: MinuteOfObjects): Promise<void> {
    const before = this.#lastWritten;
    this.#lastWritten = undefined;
    let outcome = await this.#append(pageAdditionOf(minute, before));
    if (outcome === 0) outcome = await this.#append(pageAdditionOf(minute));
    if (outcome === 1) this.#lastWritten = minute;
  }

  /** The samples of an object in the day before this minute, oldest first. Throws `BrokerUnavailable`. */
  async read(uid: string, minute: number): Promise<ReadonlyMap<number, Sample>> {
    const since = minute - retainedMinutes;
    const pages = Array.from({ length: pageOf(minute) - pageOf(since) + 1 }, async (_, index) => {
      const page = pageOf(since) + index;
      const [seen, entries] = await withBrokerErrors(this.#client.hmget(`${this.#base}${page}`, 'seen', uid));
      return [...samplesIn({ page, seen: seen ?? '', entries: entries ?? '' })];
    });
    return new Map((await Promise.all(pages)).flat().filter(([each]) => each >= since));
  }

  #append({ page, minuteInPage: minuteInPage, isWhole, entries }: PageAddition): Promise<unknown> {
    const ttlSeconds = 60 * (retainedMinutes + pageMinutes - minuteInPage);
    const args = [minuteInPage, isWhole ? '!' : '', ttlSeconds, ...[...entries].flat()];
    return append.run(this.#client, [`${this.#base}${page}`], args);
  }
}
