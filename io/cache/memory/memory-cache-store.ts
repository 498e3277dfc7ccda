// An in-memory `CacheStore` for local runs and tests. Like the one in Redis, it evicts expired entries first and then
// the least recently used.
import {
  defaultCacheLimits,
  type CacheLimits,
  type CacheEntry,
  type CacheEntryMetadata,
  type NewEntry,
} from '#core/tasks/cache/cache-entry.ts';
import {
  maxCacheReplyBytes,
  type CacheQuery,
  type CacheStore,
  type CacheWriteResult,
  type PeekQuery,
} from '../cache-store.ts';

export interface MemoryCacheOptions {
  readonly nowMs: () => number;
  readonly bounds?: CacheLimits;
  /**
   * The entries by key, least recently used first. A caller passes its own map to keep them after this store is gone.
   */
  readonly entries?: Map<string, CacheEntry>;
}

/** A task result cache within one process. */
export class MemoryCacheStore implements CacheStore {
  readonly #nowMs: () => number;
  readonly #limits: CacheLimits;
  readonly #entries: Map<string, CacheEntry>;
  /** How many entries refer to each large value. */
  readonly #valueRefCounts = new Map<string, number>();
  #bytes = 0;
  #largeBytes = 0;

  constructor({ nowMs, bounds = defaultCacheLimits, entries = new Map() }: MemoryCacheOptions) {
    this.#nowMs = nowMs;
    this.#limits = bounds;
    this.#entries = entries;
    for (const entry of entries.values()) this.#add(entry);
  }

  find(queries: readonly CacheQuery[]): Promise<readonly (CacheEntry | undefined)[]> {
    const found: (CacheEntry | undefined)[] = [];
    const nowMs = this.#nowMs();
    let bytes = 0;
    for (const { key, maxAgeMs } of queries) {
      const entry = this.#entries.get(key);
      const isFresh = entry !== undefined && nowMs < Math.min(entry.expiresAtMs, entry.storedAtMs + maxAgeMs);
      found.push(isFresh ? entry : undefined);
      if (!isFresh) continue;
      this.#entries.delete(key);
      this.#entries.set(key, entry);
      bytes += entry.bytes;
      if (bytes > maxCacheReplyBytes) break;
    }
    return Promise.resolve(found);
  }

  peek(queries: readonly PeekQuery[]): Promise<readonly (CacheEntryMetadata | undefined)[]> {
    const newestOf = ({ task, version }: PeekQuery): CacheEntryMetadata | undefined =>
      [...this.#entries.values()]
        .filter(({ origin }) => origin.task === task && origin.version === version)
        .toSorted((one, other) => one.storedAtMs - other.storedAtMs)
        .at(-1);
    return Promise.resolve(
      queries.map((each) => (each.key === undefined ? newestOf(each) : this.#entries.get(each.key))),
    );
  }

  put(entries: readonly NewEntry[]): Promise<CacheWriteResult> {
    const { maxEntries, maxBytes, maxLargeBytes } = this.#limits;
    const storedAtMs = this.#nowMs();
    let refused = 0;
    for (const { ttlMs, ...entry } of entries) {
      this.#drop(entry.key);
      if (maxEntries === 0 || entry.bytes > maxBytes || entry.largeBytes > maxLargeBytes) refused += 1;
      else this.#add({ ...entry, storedAtMs, expiresAtMs: storedAtMs + ttlMs });
    }
    return Promise.resolve({ refused, evicted: this.#evict(storedAtMs) });
  }

  dropValues(folders: readonly string[]): Promise<void> {
    for (const [key, { folder }] of this.#entries) if (folders.includes(folder)) this.#drop(key);
    return Promise.resolve();
  }

  #add(entry: CacheEntry): void {
    this.#entries.set(entry.key, entry);
    this.#count(entry, 1);
  }

  #drop(key: string): void {
    const entry = this.#entries.get(key);
    this.#entries.delete(key);
    if (entry !== undefined) this.#count(entry, -1);
  }

  #count({ bytes, largeBytes, folder }: CacheEntry, change: 1 | -1): void {
    const value = `${folder} ${largeBytes}`;
    const before = this.#valueRefCounts.get(value) ?? 0;
    if (before + change === 0) this.#valueRefCounts.delete(value);
    else this.#valueRefCounts.set(value, before + change);
    this.#bytes += change * bytes;
    if (before === 0 || before + change === 0) this.#largeBytes += change * largeBytes;
  }

  #evict(nowMs: number): number {
    const { maxEntries, maxBytes, maxLargeBytes } = this.#limits;
    const isFull = (): boolean => this.#entries.size > maxEntries || this.#bytes > maxBytes;
    const fits = (): boolean => !isFull() && this.#largeBytes <= maxLargeBytes;
    if (fits()) return 0;
    for (const [key, { expiresAtMs }] of this.#entries) if (expiresAtMs <= nowMs) this.#drop(key);
    const before = this.#entries.size;
    for (const [key, { folder }] of this.#entries) {
      if (fits()) break;
      if (isFull() || folder !== '') this.#drop(key);
    }
    return before - this.#entries.size;
  }
}
