// The Redis keys and Lua scripts of the task result cache: lookup, insertion with LRU eviction, deletion, and tracking
// which runs use a cached large value. `redis-cache-store.ts` and `cached-values.ts` run them.
import {
  dropCacheEntriesLua,
  dropCacheUsersLua,
  dropCachedValuesLua,
  findCacheEntriesLua,
  peekCacheEntriesLua,
  putCacheEntriesLua,
  readCacheUsersLua,
} from '#io/brokers/lua-scripts.ts';
import { redisScript } from '#io/redis/redis-script.ts';
import { valueRunsKey } from '#io/values/redis/value-index.ts';

/**
 * The keys of a namespace's cache, in the order in which every script gets them. They must never change. Like the index
 * of large values, `folders` is shared by all namespaces that have the same prefix.
 */
export function cacheKeys(prefix: string, namespaceUid: string) {
  const base = `${prefix}arp:cache:${namespaceUid}:`;
  return {
    /** A hash: key → `storedAtMs expiresAtMs bytes largeBytes folder origin`, the origin as JSON. */
    entries: `${base}entries`,
    /** A hash: key → result. */
    results: `${base}results`,
    /** Sorted sets of cache keys: all by last use, those with a large value by last use, and all by expiry. */
    used: `${base}used`,
    usedLarge: `${base}used-large`,
    ends: `${base}ends`,
    /** A hash: the totals `bytes` and `large`, and the counter `uses` that orders the LRU sets. */
    sums: `${base}sums`,
    folders: cachedFoldersKey(prefix),
    /**
     * A sorted set of `folder largeBytes key` for the entries with a large value. The items of a batch share one value.
     */
    sharers: `${base}sharers`,
    /** A hash: task and version (the start of an entry's origin JSON) → the key of their newest entry. */
    newest: `${base}newest`,
  } as const;
}

/** A hash: folder of a large value → `expiresAtMs key` of the entry for it that expires last. */
export function cachedFoldersKey(prefix: string): string {
  return `${prefix}${valueRunsKey}:cached`;
}

/** Followed by a folder, this is the key of its users: the set of runs that got its value from the cache. */
export function folderUsersPrefix(prefix: string): string {
  return `${prefix}${valueRunsKey}:users:`;
}

export const findScript = redisScript(findCacheEntriesLua);
export const putScript = redisScript(putCacheEntriesLua);
export const peekScript = redisScript(peekCacheEntriesLua);
export const dropScript = redisScript(dropCacheEntriesLua);
export const dropValuesScript = redisScript(dropCachedValuesLua);
export const dropUsersScript = redisScript(dropCacheUsersLua);
export const usersScript = redisScript(readCacheUsersLua);
