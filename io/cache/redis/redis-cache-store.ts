// The task result cache in Redis. It implements `CacheStore` for the engine with the scripts of `cache-scripts.ts`, and
// adds reading, paging and deleting entries for the data API.
import type { Redis } from 'ioredis';
import { errorText } from '#core/base/error-text.ts';
import type { JsonText } from '#core/base/json-text.ts';
import {
  defaultCacheLimits,
  type CacheLimits,
  type CacheEntry,
  type CacheOrigin,
  type CacheEntryMetadata,
  type NewEntry,
} from '#core/tasks/cache/cache-entry.ts';
import type { RedisScript, ScriptArgument } from '#io/redis/redis-script.ts';
import { RunStoreUnavailable } from '#io/runs/run-store.ts';
import type { CacheQuery, CacheStore, CacheWriteResult, PeekQuery } from '../cache-store.ts';
import {
  cacheKeys,
  dropScript,
  dropValuesScript,
  findScript,
  folderUsersPrefix,
  putScript,
  peekScript,
} from './cache-scripts.ts';

export interface RedisCacheOptions {
  readonly client: Redis;
  /** The connection's `resultKeyPrefix`. */
  readonly prefix: string;
  /** A new namespace of the same name has another UID, so it gets none of the old one's entries. */
  readonly namespaceUid: string;
  readonly bounds?: CacheLimits | undefined;
}

/** The cache of one namespace, in a connection's results Redis. */
export class RedisCacheStore implements CacheStore {
  readonly #options: RedisCacheOptions;
  readonly #keys: ReturnType<typeof cacheKeys>;

  constructor(options: RedisCacheOptions) {
    this.#options = options;
    this.#keys = cacheKeys(options.prefix, options.namespaceUid);
  }

  async find(queries: readonly CacheQuery[], run: string): Promise<readonly (CacheEntry | undefined)[]> {
    const args = queries.flatMap(({ key, maxAgeMs }) => [key, maxAgeMs]);
    const texts = (await this.#run(findScript, [run, folderUsersPrefix(this.#options.prefix), ...args])) as string[];
    return queries.slice(0, texts.length / 2).map(({ key }, at) => {
      const metadata = parseMetadata(key, texts[at * 2]);
      return metadata && { ...metadata, result: texts[at * 2 + 1] as JsonText };
    });
  }

  async peek(queries: readonly PeekQuery[]): Promise<readonly (CacheEntryMetadata | undefined)[]> {
    const args = queries.flatMap(({ key = '', task, version }) => [key, originText({ task, version, workflow: '' })]);
    const texts = (await this.#run(peekScript, args)) as string[];
    return queries.map((_, at) => parseMetadata(texts[at * 2] ?? '', texts[at * 2 + 1]));
  }

  async put(entries: readonly NewEntry[]): Promise<CacheWriteResult> {
    const { maxEntries, maxBytes, maxLargeBytes } = this.#options.bounds ?? defaultCacheLimits;
    const fields = entries.flatMap(({ key, ttlMs, bytes, largeBytes, folder, origin, result }) => [
      ...[key, ttlMs, bytes, largeBytes, folder],
      ...[originText(origin), result],
    ]);
    const reply = await this.#run(putScript, [maxEntries, maxBytes, maxLargeBytes, ...fields]);
    const [refused = 0, evicted = 0] = reply as number[];
    return { refused, evicted };
  }

  async dropValues(folders: readonly string[]): Promise<void> {
    await this.#run(dropValuesScript, folders);
  }

  /** Deletes the entries with these keys. Resolves to how many existed. */
  async drop(keys: readonly string[]): Promise<number> {
    return (await this.#run(dropScript, keys)) as number;
  }

  /** Returns an entry's metadata, unless it has expired by `nowMs`. This does not count as a use. */
  async get(key: string, nowMs: number): Promise<CacheEntryMetadata | undefined> {
    const metadata = parseMetadata(key, await wrapCacheErrors(this.#options.client.hget(this.#keys.entries, key)));
    return metadata !== undefined && nowMs < metadata.expiresAtMs ? metadata : undefined;
  }

  /**
   * Returns a page of entries, unordered, without those that have expired by `nowMs`. The first cursor is `0`, and so
   * is `next` of the last page. While entries are being added, one may appear on two pages.
   */
  async page(
    cursor: string,
    nowMs: number,
  ): Promise<{ readonly entries: CacheEntryMetadata[]; readonly next: string }> {
    const [next, texts] = await wrapCacheErrors(this.#options.client.hscan(this.#keys.entries, cursor, 'COUNT', 500));
    const all = texts.flatMap((key, at) => (at % 2 === 0 ? (parseMetadata(key, texts[at + 1]) ?? []) : []));
    return { entries: all.filter(({ expiresAtMs }) => nowMs < expiresAtMs), next };
  }

  #run(script: RedisScript, args: readonly ScriptArgument[]): Promise<unknown> {
    return wrapCacheErrors(script.run(this.#options.client, Object.values(this.#keys), args));
  }
}

/** The scripts rely on this order of the fields. */
function originText({ task, version, workflow, images, release }: CacheOrigin): string {
  return JSON.stringify({ task, version, workflow, images, release });
}

function parseMetadata(key: string, text: string | null | undefined): CacheEntryMetadata | undefined {
  const [, at, expires, bytes, large, folder = '', origin] =
    /^(\d+) (\d+) (\d+) (\d+) (\S*) (.*)$/s.exec(text ?? '') ?? [];
  if (origin === undefined) return undefined;
  return {
    key,
    folder,
    origin: JSON.parse(origin) as CacheOrigin,
    storedAtMs: Number(at),
    expiresAtMs: Number(expires),
    bytes: Number(bytes),
    largeBytes: Number(large),
  };
}

async function wrapCacheErrors<T>(call: Promise<T>): Promise<T> {
  try {
    return await call;
  } catch (error) {
    throw new RunStoreUnavailable(`the result cache did not respond: ${errorText(error)}`, { cause: error });
  }
}
