// Stores the trends of queues and pools in Redis: one sample per minute for the last day. Minutes are grouped into
// pages (one hash each), and a minute is stored as its difference from the previous one where possible.
import type { Redis } from 'ioredis';
import type { Sample } from '#core/reports/trend-measures.ts';
import {
  pageAdditionOf,
  retainedMinutes,
  pageMinutes,
  pageOf,
  samplesIn,
  type MinuteOfObjects,
  type PageAddition,
} from '#core/reports/trend-codec.ts';
import { withBrokerErrors } from '../brokers/redis/broker-errors.ts';
import { redisScript } from '../redis/redis-script.ts';
import { appendTrendMinuteLua } from '../brokers/lua-scripts.ts';

const append = redisScript(appendTrendMinuteLua);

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

  #append({ page, minuteInPage, isWhole, entries }: PageAddition): Promise<unknown> {
    const ttlSeconds = 60 * (retainedMinutes + pageMinutes - minuteInPage);
    const args = [minuteInPage, isWhole ? '!' : '', ttlSeconds, ...[...entries].flat()];
    return append.run(this.#client, [`${this.#base}${page}`], args);
  }
}
