// Counts the finished members of native Celery chords in Redis, with Celery's own keys and protocol, so that Arpeggio's
// workers and Celery's can serve the same chord.
import { randomUUID } from 'node:crypto';
import { setTimeout as after } from 'node:timers/promises';
import type { Redis } from 'ioredis';
import { entries } from '#core/base/json-span.ts';
import { resultKeyPrefixesOf } from '#core/celery/results/result-key.ts';
import { writeWithReserve, type RedisCommand } from '../../redis/full-redis.ts';
import { redisScript } from '../../redis/redis-script.ts';
import { reportChordMemberLua } from '../../brokers/lua-scripts.ts';
import { ResultStoreUnavailable } from '../result-store.ts';
import { LegacyKeyPrefix } from './legacy-key-prefix.ts';
import { RESULT_EXPIRES_SECONDS } from './redis-result-store.ts';

/** Lifetime of a claim on the body, as in Celery. If its holder dies, the next report after this time gets the body. */
const CLAIM_SECONDS = 21;
/** How long a finished chord is remembered, in case members report again. */
const DONE_SECONDS = 300;
const CLAIMED = -2;
const POLL_INTERVAL_MS = 200;

const reportChord = redisScript(reportChordMemberLua);

/**
 * Marks a chord as finished, unless another reporter has claimed the body. KEYS: .c .j .t .s .d. ARGV: token, seconds.
 */
const finishChord = redisScript(`
local claim = redis.call('GET', KEYS[1])
if claim and claim ~= ARGV[1] then return 0 end
redis.call('DEL', KEYS[2], KEYS[3], KEYS[4], KEYS[5])
redis.call('SET', KEYS[1], 'done', 'EX', ARGV[2])
return 1
`);

export interface ChordReport {
  readonly groupId: string;
  readonly taskId: string;
  /** The member's position in the chord. Members with null come last. */
  readonly index: number | null;
  /** `[1, id, status, result]` as JSON. */
  readonly entry: string;
}

/** Celery's Redis backend puts this before a group's id. */
const groupKeyPrefix = 'celery-taskset-meta-';

/**
 * Older releases of Celery use other key prefixes, so a report is repeated under those while the chord is incomplete
 * under the current one.
 */
export class RedisChordCounter {
  readonly #client: Redis;
  readonly #keyPrefix: string;
  readonly #legacyPrefixes: readonly LegacyKeyPrefix[];

  /** `prefix` is the connection's `resultKeyPrefix`. */
  constructor(client: Redis, prefix: string) {
    this.#client = client;
    const [current, ...older] = resultKeyPrefixesOf(prefix);
    this.#keyPrefix = current + groupKeyPrefix;
    // Nothing is written outside the connection's prefix. Celery 5.2 supports no prefix for results, so its members are
    // not counted together with others.
    this.#legacyPrefixes = older
      .filter((legacy) => legacy !== '')
      .map((legacy) => new LegacyKeyPrefix(legacy + groupKeyPrefix, true));
  }

  async expect(groupId: string, members: number, nesting?: string): Promise<void> {
    await this.#forEachPrefix(async (keyPrefix) => {
      const key = keyPrefix + groupId;
      const writes: RedisCommand[] = [
        ['SET', `${key}.s`, members, 'EX', RESULT_EXPIRES_SECONDS],
        ['DEL', `${key}.c`],
      ];
      if (nesting !== undefined) writes.push(['SET', key, `{"result": ${nesting}}`, 'EX', RESULT_EXPIRES_SECONDS]);
      await wrapResultStoreErrors(writeWithReserve(this.#client, writes));
    });
  }

  /**
   * Resolves to a token if this reporter has to send the body. With `takesOver` it waits while another reporter has
   * claimed the body: that one may have died, and no further report would come.
   */
  async report(part: ChordReport, { takesOver = false } = {}): Promise<string | undefined> {
    const token = randomUUID();
    for (;;) {
      const reply = await this.#report(part, token);
      if (reply !== CLAIMED || !takesOver) return reply === 1 ? token : undefined;
      await after(POLL_INTERVAL_MS);
    }
  }

  async entries(groupId: string, token: string): Promise<readonly string[]> {
    const keyPrefix = (await this.#claimedPrefixOf(groupId, token)) ?? this.#keyPrefix;
    return wrapResultStoreErrors(this.#client.zrange(`${keyPrefix}${groupId}.j`, '0', '-1'));
  }

  async nesting(groupId: string): Promise<string | undefined> {
    let found: string | null | undefined;
    await this.#forEachPrefix(async (keyPrefix) => {
      found ??= await wrapResultStoreErrors(this.#client.get(keyPrefix + groupId));
    });
    return entries(found ?? '')?.get('result');
  }

  async finish(groupId: string, token: string): Promise<void> {
    if ((await this.#claimedPrefixOf(groupId, token)) === undefined) return;
    await this.#forEachPrefix(async (keyPrefix) => {
      const keys = ['.c', '.j', '.t', '.s', '.d'].map((suffix) => keyPrefix + groupId + suffix);
      await wrapResultStoreErrors(finishChord.run(this.#client, keys, [token, DONE_SECONDS]));
    });
  }

  async #report(part: ChordReport, token: string): Promise<unknown> {
    let reply = await this.#reportAt(this.#keyPrefix, part, token);
    for (const legacy of this.#legacyPrefixes) {
      if (reply !== 0) break;
      reply = (await legacy.tryAccess((keyPrefix) => this.#reportAt(keyPrefix, part, token))) ?? 0;
    }
    return reply;
  }

  async #reportAt(keyPrefix: string, { groupId, taskId, index, entry }: ChordReport, token: string): Promise<unknown> {
    const keys = ['.j', '.t', '.s', '.d', '', '.c'].map((suffix) => keyPrefix + groupId + suffix);
    const member = `${taskId}:${index ?? 'inf'}`;
    const args = [member, entry, index ?? '+inf', RESULT_EXPIRES_SECONDS, CLAIM_SECONDS, token];
    return wrapResultStoreErrors(reportChord.run(this.#client, keys, args));
  }

  /** The prefix under which the body was claimed. Undefined if the claim has expired and another reporter has it. */
  async #claimedPrefixOf(groupId: string, token: string): Promise<string | undefined> {
    let found: string | undefined;
    await this.#forEachPrefix(async (keyPrefix) => {
      if (found === undefined && (await wrapResultStoreErrors(this.#client.get(`${keyPrefix}${groupId}.c`))) === token)
        found = keyPrefix;
    });
    return found;
  }

  async #forEachPrefix(call: (keyPrefix: string) => Promise<void>): Promise<void> {
    await call(this.#keyPrefix);
    for (const legacy of this.#legacyPrefixes) await legacy.tryAccess(call);
  }
}

async function wrapResultStoreErrors<T>(call: Promise<T>): Promise<T> {
  try {
    return await call;
  } catch (error) {
    throw new ResultStoreUnavailable(`the result store did not respond: ${(error as Error).message}`, { cause: error });
  }
}
