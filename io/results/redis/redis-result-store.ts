// Celery's Redis result backend: stores, reads and deletes task results, and subscribes to new ones, with the same
// keys, channels and rules as Celery. It also reads the key prefixes that older Celery releases use.
import { createHash } from 'node:crypto';
import type { Redis } from 'ioredis';
import { openPartsKey } from '#core/tasks/attempts/open-parts.ts';
import { chunksOf } from '#core/base/chunks.ts';
import { limits } from '#core/base/limits.ts';
import { resultKeyPrefixesOf } from '#core/celery/results/result-key.ts';
import { mayHaveEnded, resultKeyPrefix, statusOf } from '#core/celery/results/result-meta.ts';
import { withoutCredentials } from '#core/connection/credentials.ts';
import { refusalIn } from '#core/tasks/execution/refused-write.ts';
import { isNotPermitted } from '../../redis/not-permitted.ts';
import { redisScript } from '../../redis/redis-script.ts';
import { previewResultsLua, storeResultsLua } from '../../brokers/lua-scripts.ts';
import { isWrongType } from '../../redis/wrong-type.ts';
import {
  engineIdPattern,
  ResultStoreUnavailable,
  tailBytes,
  minBytesForTail,
  type ForgetOptions,
  type ResultSubscription,
  type ResultSubscriptionOptions,
  type ResultPreview,
  type ResultListener,
  type ResultStore,
  type ResultWrite,
} from '../result-store.ts';
import { LegacyKeyPrefix } from './legacy-key-prefix.ts';
import { decodeResultBytes, isCompressedResult } from './decode-result.ts';

/** Celery's default for `result_expires`. */
export const RESULT_EXPIRES_SECONDS = 86_400;

/** Maximum number of keys in one call. A script blocks all other clients, so a long one would make them wait. */
const KEY_BATCH_SIZE = 500;

export interface RedisResultStoreOptions {
  /** A client that is never used for blocking commands. */
  readonly client: Redis;
  /** Opens another client to the same server, for a subscription. */
  readonly openSubscriber: () => Redis;
  /** The connection's `resultKeyPrefix`, `''` for none. */
  readonly prefix: string;
  /** How long results are kept. 0: forever. Default: a day. */
  readonly expiresSeconds?: number;
}

const storeResults = redisScript(storeResultsLua);
const previewResults = redisScript(previewResultsLua);
const readSmallHash = redisScript(
  `return redis.call('HLEN', KEYS[1]) <= 10000 and redis.call('HGETALL', KEYS[1]) or {}`,
);
/** Deletes only results in a final state. One whose state is not at its start counts as final. */
const deleteEnded = redisScript(`
for _, key in ipairs(KEYS) do
  local head = redis.pcall('GETRANGE', key, 0, 255)
  local status = type(head) == 'string' and string.match(head, '^{%s*"status":%s*"([^"]*)')
  if not status or status == 'SUCCESS' or status == 'FAILURE' or status == 'REVOKED' then redis.call('DEL', key) end
end`);

type ReadAtPrefix<Found> = (keyPrefix: string, ids: readonly string[]) => Promise<readonly (Found | undefined)[]>;

/** The `ResultStore` in Redis. */
export class RedisResultStore implements ResultStore {
  readonly #options: RedisResultStoreOptions;
  readonly #keyPrefix: string;
  readonly #legacyPrefixes: readonly LegacyKeyPrefix[];
  readonly #ttl: string;
  /**
   * The legacy key prefixes in use. One that other connections share is added only once a result was found under it.
   */
  readonly #activeLegacyPrefixes: Set<LegacyKeyPrefix>;
  readonly #subscriptions = new Set<(legacy: LegacyKeyPrefix) => void>();

  constructor(options: RedisResultStoreOptions) {
    this.#options = options;
    const [current, ...older] = resultKeyPrefixesOf(options.prefix);
    this.#keyPrefix = current + resultKeyPrefix;
    this.#legacyPrefixes = older.map((legacy) => new LegacyKeyPrefix(legacy + resultKeyPrefix, legacy !== ''));
    this.#activeLegacyPrefixes = new Set(this.#legacyPrefixes.filter(({ isOwn }) => isOwn));
    this.#ttl = String(options.expiresSeconds ?? RESULT_EXPIRES_SECONDS);
  }

  async store(writes: readonly ResultWrite[]): Promise<readonly boolean[]> {
    const replies = await this.#storeAt(this.#keyPrefix, writes);
    const forWorkers = writes.filter(({ isForWorkers }) => isForWorkers === true);
    for (const legacy of forWorkers.length === 0 ? [] : this.#activeLegacyPrefixes) {
      await legacy.tryAccess((keyPrefix) => this.#storeAt(keyPrefix, forWorkers));
    }
    return replies;
  }

  read(ids: readonly string[]): Promise<readonly (string | undefined)[]> {
    return this.#readWithFallback(ids, {
      readAt: async (keyPrefix, some) => {
        const found = await this.#inBatches(some, (part) =>
          this.#options.client.mgetBuffer(part.map((id) => keyPrefix + id)),
        );
        return found.map((bytes) => (Buffer.isBuffer(bytes) ? decodeResultBytes(bytes) : undefined));
      },
      headOf: (text: string) => text,
    });
  }

  preview(ids: readonly string[]): Promise<readonly (ResultPreview | undefined)[]> {
    return this.#readWithFallback(ids, {
      readAt: (keyPrefix, some) => this.#previewAt(keyPrefix, some),
      headOf: ({ head }: ResultPreview) => head,
    });
  }

  async forget(ids: readonly string[], { onlyEnded = false }: ForgetOptions = {}): Promise<void> {
    const { client } = this.#options;
    const remove = (keys: string[]): Promise<unknown> =>
      onlyEnded ? deleteEnded.run(client, keys, []) : client.del(keys);
    const forgetAt = async (keyPrefix: string): Promise<unknown> => {
      // The script cannot see that a compressed state is not final.
      const previews = onlyEnded ? await this.#previewAt(keyPrefix, ids) : [];
      const due = ids.filter((_id, at) => previews[at] === undefined || mayHaveEnded(previews[at].head));
      return this.#inBatches(due, (part) => remove(part.map((id) => keyPrefix + id)));
    };
    await Promise.all([
      forgetAt(this.#keyPrefix),
      ...[...this.#activeLegacyPrefixes].map((legacy) => legacy.tryAccess(forgetAt)),
    ]);
  }

  async openParts(ids: readonly string[]): Promise<readonly ReadonlyMap<string, string>[]> {
    const { client, prefix } = this.#options;
    const read = async (id: string): Promise<ReadonlyMap<string, string>> => {
      const flat = (await readSmallHash.run(client, [prefix + openPartsKey + id], [])) as string[];
      return new Map(flat.flatMap((field, at) => (at % 2 === 0 ? [[field, flat[at + 1] ?? ''] as const] : [])));
    };
    return (await this.#inBatches(ids, (part) => Promise.all(part.map(read)))) as ReadonlyMap<string, string>[];
  }

  subscribe(listener: ResultListener, { ids = [engineIdPattern] }: ResultSubscriptionOptions = {}): ResultSubscription {
    const subscriber = this.#options.openSubscriber();
    const prefixes = [this.#keyPrefix, ...this.#legacyPrefixes.map(({ keyPrefix }) => keyPrefix)];
    subscriber.on('pmessageBuffer', (_pattern: unknown, channelBytes: Buffer, bytes: Buffer) => {
      const channel = channelBytes.toString('utf8');
      const prefix = prefixes.find((each) => channel.startsWith(each)) ?? '';
      listener.onResult(channel.slice(prefix.length), decodeResultBytes(bytes));
    });
    const subscribeTo = (keyPrefix: string): Promise<unknown> =>
      // If the account's ACL names the channels by one pattern, it may subscribe only to exactly that pattern.
      subscriber.psubscribe(...ids.map((pattern) => keyPrefix + pattern)).catch((error: unknown) => {
        if (!isNotPermitted(error)) throw error;
        return subscriber.psubscribe(`${keyPrefix}*`);
      });
    const subscribeToLegacy = (legacy: LegacyKeyPrefix): Promise<unknown> => legacy.tryAccess(subscribeTo);
    const subscribe = (): void => {
      Promise.all([subscribeTo(this.#keyPrefix), ...[...this.#activeLegacyPrefixes].map(subscribeToLegacy)]).then(
        () => listener.missed(),
        // The connection broke. The next `ready` subscribes again.
        () => undefined,
      );
    };
    const subscribeLater = (legacy: LegacyKeyPrefix): void => void subscribeToLegacy(legacy).catch(() => undefined);
    this.#subscriptions.add(subscribeLater);
    subscriber.on('ready', subscribe);
    if (subscriber.status === 'ready') subscribe();
    return {
      close: () => {
        this.#subscriptions.delete(subscribeLater);
        subscriber.disconnect();
      },
    };
  }

  /**
   * Reads results under the current key prefix. For tasks that have not ended there, also reads the prefixes of older
   * Celery releases.
   */
  async #readWithFallback<Found>(
    ids: readonly string[],
    { readAt, headOf }: { readonly readAt: ReadAtPrefix<Found>; readonly headOf: (found: Found) => string },
  ): Promise<readonly (Found | undefined)[]> {
    const hasEnded = (found: Found | undefined): boolean => found !== undefined && mayHaveEnded(headOf(found));
    let all = await readAt(this.#keyPrefix, ids);
    for (const legacy of this.#legacyPrefixes) {
      const unfinished = ids.filter((_id, index) => !hasEnded(all[index]));
      if (unfinished.length === 0) break;
      const found = await legacy.tryAccess((keyPrefix) => readAt(keyPrefix, unfinished));
      const byId = new Map(unfinished.map((id, index) => [id, found?.[index]]));
      if (found?.some((each) => each !== undefined) === true) this.#activateLegacyPrefix(legacy);
      all = ids.map((id, index) => (hasEnded(byId.get(id)) ? byId.get(id) : (all[index] ?? byId.get(id))));
    }
    return all;
  }

  #activateLegacyPrefix(legacy: LegacyKeyPrefix): void {
    if (this.#activeLegacyPrefixes.has(legacy)) return;
    this.#activeLegacyPrefixes.add(legacy);
    for (const subscribe of this.#subscriptions) subscribe(legacy);
  }

  async #storeAt(
    keyPrefix: string,
    writes: readonly (ResultWrite & { readonly overSha1?: string })[],
  ): Promise<readonly boolean[]> {
    const replies = await this.#inBatches(writes, (part) => {
      const keys = part.map(({ id }) => keyPrefix + id);
      const recordContainerEnds = JSON.stringify(part.map(({ keepsEndsFrom }) => keepsEndsFrom ?? false));
      const ttls = JSON.stringify(part.map(({ expiresSeconds }) => String(expiresSeconds ?? this.#ttl)));
      const replaceable = JSON.stringify(part.map(({ overSha1 }) => overSha1 ?? false));
      const texts = part.map(({ text }) => text);
      return storeResults.run(this.#options.client, keys, [ttls, ...texts, replaceable, recordContainerEnds]);
    });
    const stored = replies.map((reply) => reply === 1);
    for (const [at, write] of writes.entries())
      if (replies[at] === 2) stored[at] = await this.#storeOverCompressed(keyPrefix, write);
    return stored;
  }

  /** Applies the rules of `store.lua` to a compressed result, and replaces it only if it has not changed meanwhile. */
  async #storeOverCompressed(keyPrefix: string, write: ResultWrite): Promise<boolean> {
    const bytes = (await this.#fetch(keyPrefix + write.id)) ?? Buffer.alloc(0);
    const status = statusOf(decodeResultBytes(bytes));
    // Only Celery compresses, and its results have no end number.
    if (status === 'SUCCESS' || (write.keepsEndsFrom === 0 && (status === 'FAILURE' || status === 'REVOKED')))
      return false;
    const overSha1 = createHash('sha1').update(bytes).digest('hex');
    return (await this.#storeAt(keyPrefix, [{ ...write, overSha1 }]))[0] === true;
  }

  async #fetch(key: string): Promise<Buffer | undefined> {
    const [bytes] = await this.#inBatches([key], () => this.#options.client.mgetBuffer(key));
    return Buffer.isBuffer(bytes) ? bytes : undefined;
  }

  async #previewAt(keyPrefix: string, ids: readonly string[]): Promise<readonly (ResultPreview | undefined)[]> {
    const flat = await this.#inBatches(ids, (part) => {
      const keys = part.map((id) => keyPrefix + id);
      return previewResults.run(this.#options.client, keys, [String(minBytesForTail), String(tailBytes)]);
    });
    const previews = ids.map((_id, index): ResultPreview | undefined => {
      const bytes = Number(flat[index * 3]);
      const tail = bytes < minBytesForTail ? undefined : String(flat[index * 3 + 2]);
      return bytes === 0 ? undefined : { bytes, head: String(flat[index * 3 + 1]), tail };
    });
    const compressed = previews.flatMap((each, at) =>
      each !== undefined && isCompressedResult(each.head) && each.bytes < limits.replyBytes / 2 ? { at, ...each } : [],
    );
    const largest = compressed.reduce((most, { bytes }) => Math.max(most, bytes), 1);
    for (const part of chunksOf(compressed, Math.ceil(limits.fetchedBytes / largest)))
      await Promise.all(
        part.map(async ({ at }) => (previews[at] = previewOf(await this.#fetch(`${keyPrefix}${ids[at]}`)))),
      );
    return previews;
  }

  /**
   * Splits a call into batches of limited size, which are sent concurrently. Returns the replies in the order of `all`.
   */
  async #inBatches<T>(all: readonly T[], call: (part: readonly T[]) => Promise<unknown>): Promise<unknown[]> {
    const calls = chunksOf(all, KEY_BATCH_SIZE).map((part) => call(part));
    try {
      return (await Promise.all(calls)).flat();
    } catch (error) {
      const isRefusal = isWrongType(error);
      const isRejected = isRefusal || refusalIn(error) !== undefined;
      const what = isRejected ? 'the result store rejected the command' : 'the result store did not respond';
      throw new ResultStoreUnavailable(`${what}: ${withoutCredentials((error as Error).message)}`, {
        cause: error,
        isRefusal,
      });
    }
  }
}

/** The preview that a result would have without compression. */
function previewOf(stored: Buffer | undefined): ResultPreview | undefined {
  if (stored === undefined) return undefined;
  const plain = Buffer.from(decodeResultBytes(stored));
  const tail = plain.length < minBytesForTail ? undefined : plain.subarray(-tailBytes).toString();
  return { bytes: plain.length, head: plain.subarray(0, 32).toString(), tail };
}
