// The interface of the task result cache, in which the engine looks up tasks that have `cache`, and the hashes that
// serve as its keys. It is implemented in Redis and in memory.
import { createHash } from 'node:crypto';
import type { JsonText } from '#core/base/json-text.ts';
import type { CacheEntry, CacheOrigin, CacheEntryMetadata, NewEntry } from '#core/tasks/cache/cache-entry.ts';
import { callKeyText, itemKeyText, type CallContext } from '#core/tasks/cache/call-key.ts';
import type { Call } from '#core/runs/workflow/publish/call.ts';

/** The cache key of a call: 64 hexadecimal digits. */
export function cacheKeyOf(call: Call, context: CallContext): string {
  return createHash('sha256').update(callKeyText(call, context)).digest('hex');
}

/** The cache key of one item of a chunk or batch. `emptyKey` is the key of the same call with no items. */
export function itemKeyOf(emptyKey: string, item: JsonText): string {
  return createHash('sha256').update(itemKeyText(emptyKey, item)).digest('hex');
}

export interface CacheQuery {
  readonly key: string;
  /** An entry of this age or older is not returned. */
  readonly maxAgeMs: number;
}

/** Selects the entry of `key`, or without a key the newest entry of a task and version. */
export interface PeekQuery extends Pick<CacheOrigin, 'task' | 'version'> {
  readonly key?: string | undefined;
}

/** A reply is cut off after the entry that takes it beyond this size, measured by `EntrySize.bytes`. */
export const maxCacheReplyBytes = 1024 * 1024;

export interface CacheWriteResult {
  /** Number of entries that exceed a limit on their own. Any earlier entry under their key is deleted. */
  readonly refused: number;
  /** Number of unexpired entries that were evicted to free space. */
  readonly evicted: number;
}

/** The cached task results of one namespace. Every method throws `RunStoreUnavailable`. */
export interface CacheStore {
  /**
   * Returns the entries in the order of the queries, with undefined for a miss. The reply may cover only the first
   * queries (`maxCacheReplyBytes`). A hit counts as used now, and its large value is retained as long as those of `run`.
   */
  find(queries: readonly CacheQuery[], run: string): Promise<readonly (CacheEntry | undefined)[]>;

  /** Reads entries without marking them as used. They may have expired. */
  peek(queries: readonly PeekQuery[]): Promise<readonly (CacheEntryMetadata | undefined)[]>;

  /** Adds or replaces entries, and evicts others until the cache is within its limits. */
  put(entries: readonly NewEntry[]): Promise<CacheWriteResult>;

  /** Drops the entries whose large values are in these folders. */
  dropValues(folders: readonly string[]): Promise<void>;
}
