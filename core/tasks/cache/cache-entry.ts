// Types and size accounting for the result cache, which stores the results of tasks that set `cache` so that equal
// calls can reuse them.
import type { JsonText } from '#core/base/json-text.ts';
import { utf8Length } from '#core/base/utf8-length.ts';
import { folderOf, isCacheFolder, storedReferences } from '#core/celery/values/large-value.ts';

/** Limits on the cache of one namespace. Above any of them, the least recently used entries are evicted. */
export interface CacheLimits {
  readonly maxEntries: number;
  /** Total size in Redis. */
  readonly maxBytes: number;
  /** Total size in the value store. */
  readonly maxLargeBytes: number;
}

export const defaultCacheLimits: CacheLimits = {
  maxEntries: 200_000,
  maxBytes: 128 * 1024 ** 2,
  maxLargeBytes: 100 * 1024 ** 3,
};

/** Approximate Redis memory per entry, in addition to its result. */
const overheadBytes = 640;

/**
 * Whether one entry per item would certainly overflow the cache, for a map with `members` chunks or batches. Such
 * entries would evict all others and then each other, so that map is cached per call instead of per item.
 */
export function itemsExceedCache(
  members: number,
  chunk: number,
  { maxEntries, maxBytes } = defaultCacheLimits,
): boolean {
  return (members - 1) * chunk >= Math.min(maxEntries, maxBytes / overheadBytes);
}

/** The call that produced an entry. */
export interface CacheOrigin {
  readonly task: string;
  readonly version: string;
  /** The name of the Workflow. */
  readonly workflow: string;
  /** The container image of its worker, or several candidates. Absent if unknown. */
  readonly images?: readonly string[];
  /** The id of the release that computed the result. Absent if unknown. */
  readonly release?: string;
}

export interface EntrySize {
  /** What counts towards `maxBytes`. */
  readonly bytes: number;
  /** The size of its large value, or 0. The items of a stored batch share theirs, which counts once. */
  readonly largeBytes: number;
  /** The folder in the value store that contains its large value, or the empty string. */
  readonly folder: string;
}

export interface NewEntry extends EntrySize {
  readonly key: string;
  readonly origin: CacheOrigin;
  /** The result in the form in which a run stores it. */
  readonly result: JsonText;
  readonly ttlMs: number;
}

/** An entry without its result. Times are by the clock of its store. */
export interface CacheEntryMetadata extends EntrySize {
  readonly key: string;
  readonly origin: CacheOrigin;
  readonly storedAtMs: number;
  readonly expiresAtMs: number;
}

export interface CacheEntry extends CacheEntryMetadata {
  readonly result: JsonText;
}

/**
 * The size of a cache entry for this result, or undefined if it cannot be cached. Workers without cache support store a
 * large value in the folder of its run, which is deleted with the Workflow.
 */
export function sizeOfResult(result: JsonText): EntrySize | undefined {
  const [reference] = storedReferences(result);
  const bytes = utf8Length(result) + overheadBytes;
  if (reference === undefined) return { bytes, largeBytes: 0, folder: '' };
  const folder = folderOf(reference.url);
  return isCacheFolder(folder) ? { bytes, largeBytes: reference.bytes, folder } : undefined;
}
