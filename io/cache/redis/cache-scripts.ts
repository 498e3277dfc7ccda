// The Redis keys and Lua scripts of the task result cache: lookup, insertion with LRU eviction, deletion, and tracking
// which runs use a cached large value. `redis-cache-store.ts` and `cached-values.ts` run them.
import { reserveLua } from '#io/brokers/lua-scripts.ts';
import { withReserve } from '#io/redis/full-redis.ts';
import { redisScript } from '#io/redis/redis-script.ts';
import { valueRunsKey } from '#io/values/redis/value-index.ts';
import { maxCacheReplyBytes } from '../cache-store.ts';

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
    /**
     * A hash: the totals `bytes` and `large`, the counter `uses` that orders the LRU sets, and `olderUntil`, the time
     * until which there may be entries that are missing from `newest`.
     */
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

const nowLua = `
local time = redis.call('TIME')
local now = time[1] * 1000 + math.floor(time[2] / 1000)
`;

const entriesLua = `
local entries, results, used, usedLarge, ends, sums, folders, sharers, newest = unpack(KEYS)
${nowLua}
local function read(key)
  local text = redis.call('HGET', entries, key)
  if not text then return nil end
  local at, expires, bytes, large, folder = string.match(text, '^(%d+) (%d+) (%d+) (%d+) (%S*) ')
  return {text = text, at = tonumber(at), expires = tonumber(expires), bytes = bytes, large = large, folder = folder}
end
local function use(key, folder)
  local number = redis.call('HINCRBY', sums, 'uses', 1)
  redis.call('ZADD', used, number, key)
  if folder ~= '' then redis.call('ZADD', usedLarge, number, key) end
end
local function sharing(start, most)
  return redis.call('ZRANGEBYLEX', sharers, '[' .. start .. ' ', '(' .. start .. '!', 'LIMIT', 0, most)
end
local function taskIn(text)
  return string.match(text, '({"task":.-),"workflow":') or ''
end
local function olderUntil()
  return redis.call('HGET', sums, 'olderUntil') or redis.call('ZRANGE', ends, -1, -1, 'WITHSCORES')[2] or '0'
end
local function drop(key)
  local entry = read(key)
  for _, set in ipairs({used, usedLarge, ends}) do redis.call('ZREM', set, key) end
  if not entry then return 0 end
  redis.call('HDEL', entries, key)
  redis.call('HDEL', results, key)
  local task = taskIn(entry.text)
  if redis.call('HGET', newest, task) == key then redis.call('HDEL', newest, task) end
  redis.call('HINCRBY', sums, 'bytes', '-' .. entry.bytes)
  if entry.folder ~= '' then
    local value = entry.folder .. ' ' .. entry.large
    redis.call('ZREM', sharers, value .. ' ' .. key)
    if entry.large ~= '0' and #sharing(value, 1) == 0 then redis.call('HINCRBY', sums, 'large', '-' .. entry.large) end
    if #sharing(entry.folder, 1) == 0 then redis.call('HDEL', folders, entry.folder) end
  end
  return 1
end
`;

/**
 * Looks up entries. ARGV: the run, `folderUsersPrefix`, then key and maximum age for each query. Returns the metadata
 * and the result for each, or two '' for a miss.
 */
export const findScript = redisScript(
  withReserve(`
${entriesLua}
local found, bytes = {}, 0
for i = 3, #ARGV, 2 do
  local entry = read(ARGV[i])
  local isFresh = entry and now < entry.expires and now < entry.at + ARGV[i + 1]
  local result = isFresh and redis.call('HGET', results, ARGV[i])
  found[#found + 1] = result and entry.text or ''
  found[#found + 1] = result or ''
  if result then
    use(ARGV[i], entry.folder)
    if entry.folder ~= '' then redis.call('SADD', ARGV[2] .. entry.folder, ARGV[1]) end
    bytes = bytes + entry.bytes
    if bytes > ${maxCacheReplyBytes} then break end
  end
end
return found
`),
);

/**
 * Stores entries and evicts others. ARGV: the three limits, then key, ttl, bytes, large bytes, folder, origin and
 * result of each entry. Returns how many were refused and evicted. All keys of the namespace expire with its last
 * entry.
 */
export const putScript = redisScript(`${reserveLua}
${entriesLua}
-- A full Redis keeps no new entry. The old one still goes, since it is outdated.
local isServerFull = isRedisFull(sums)
allowBoundedWrites(sums)
local maxEntries, maxBytes, maxLarge = tonumber(ARGV[1]), tonumber(ARGV[2]), tonumber(ARGV[3])
local refused, evicted = 0, 0
redis.call('HSET', sums, 'olderUntil', olderUntil())
for i = 4, #ARGV, 7 do
  local key, ttl, bytes, large, folder, origin, result = unpack(ARGV, i, i + 6)
  drop(key)
  if isServerFull or maxEntries == 0 or tonumber(bytes) > maxBytes or tonumber(large) > maxLarge then
    refused = refused + 1
  else
    local expires = string.format('%.0f', now + ttl)
    redis.call('HSET', entries, key, table.concat({string.format('%.0f', now), expires, bytes, large, folder, origin}, ' '))
    redis.call('HSET', results, key, result)
    redis.call('HSET', newest, taskIn(origin), key)
    redis.call('ZADD', ends, expires, key)
    redis.call('HINCRBY', sums, 'bytes', bytes)
    if folder ~= '' then
      if #sharing(folder .. ' ' .. large, 1) == 0 then redis.call('HINCRBY', sums, 'large', large) end
      redis.call('ZADD', sharers, 0, table.concat({folder, large, key}, ' '))
      local last = tonumber(string.match(redis.call('HGET', folders, folder) or '0', '^%d+'))
      if last <= now + ttl then redis.call('HSET', folders, folder, expires .. ' ' .. key) end
    end
    use(key, folder)
  end
end
local function dropExpired()
  local expired = redis.call('ZRANGEBYSCORE', ends, '-inf', string.format('%.0f', now), 'LIMIT', 0, 500)
  for _, key in ipairs(expired) do drop(key) end
  return #expired > 0
end
local function sum(name) return tonumber(redis.call('HGET', sums, name) or '0') end
dropExpired()
while true do
  local isFull = redis.call('HLEN', entries) > maxEntries or sum('bytes') > maxBytes
  if not isFull and sum('large') <= maxLarge then break end
  if not dropExpired() then
    local oldest = redis.call('ZRANGE', isFull and used or usedLarge, 0, 0)[1]
    if not oldest then break end
    evicted = evicted + drop(oldest)
  end
end
local last = redis.call('ZRANGE', ends, -1, -1, 'WITHSCORES')[2]
for _, name in ipairs(KEYS) do
  if name ~= folders then redis.call('PEXPIREAT', name, last and string.format('%.0f', last) or '1') end
end
return {refused, evicted}
`);

/**
 * Reads entries without using them. ARGV: a key or '', and an origin, for each query. Returns the key and metadata for
 * each. The key is '?' if it is unknown whether an entry exists.
 */
export const peekScript = redisScript(`
${entriesLua}
local found = {}
for i = 1, #ARGV, 2 do
  local key = ARGV[i] ~= '' and ARGV[i] or redis.call('HGET', newest, taskIn(ARGV[i + 1]))
  found[i] = key or (now < tonumber(olderUntil()) and '?' or '')
  found[i + 1] = key and redis.call('HGET', entries, key) or ''
end
return found
`);

/** Deletes entries. ARGV: cache keys. Returns how many of them had an entry. */
export const dropScript = redisScript(`
${entriesLua}
local dropped = 0
for _, key in ipairs(ARGV) do dropped = dropped + drop(key) end
return dropped
`);

/**
 * Deletes the entries whose large values are in the folders in ARGV. An entry written by 0.3.0 is not in `sharers`, and
 * is the only one of its folder.
 */
export const dropValuesScript = redisScript(`
${entriesLua}
for _, folder in ipairs(ARGV) do
  local texts = sharing(folder, -1)
  texts[#texts + 1] = redis.call('HGET', folders, folder) or ''
  for _, text in ipairs(texts) do
    local key = string.match(text, ' (%x+)$')
    local entry = key and read(key)
    if entry and entry.folder == folder then drop(key) end
  end
end
return 0
`);

/** Removes the runs in ARGV from the user sets in KEYS. */
export const dropUsersScript = redisScript(`
local isStale = {}
for _, run in ipairs(ARGV) do isStale[run] = true end
for _, key in ipairs(KEYS) do
  for _, run in ipairs(redis.call('SMEMBERS', key)) do
    if isStale[run] then redis.call('SREM', key, run) end
  end
end
return 0
`);

/**
 * KEYS: the `folders` hash. ARGV: `folderUsersPrefix`, then folders. Returns the users of each folder, or 1 while it
 * has a cache entry. A folder without an entry gets no further users.
 */
export const usersScript = redisScript(`
${nowLua}
local found = {}
for i = 2, #ARGV do
  local expires = string.match(redis.call('HGET', KEYS[1], ARGV[i]) or '', '^%d+')
  found[i - 1] = expires and now < tonumber(expires) and 1 or redis.call('SMEMBERS', ARGV[1] .. ARGV[i])
end
return found
`);
