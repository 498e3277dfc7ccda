-- Stores entries in the task result cache, and evicts the least recently used ones beyond its limits. The Redis keys of
-- a namespace's cache expire together with its last entry. A large result is stored outside Redis, in a folder of the
-- store for large values.
--
-- KEYS: see `entries.lua`.
-- ARGV: the maximum number of entries, of bytes, and of bytes in large values. Then for each entry its key, its TTL in
-- milliseconds, its bytes, the bytes and folder of its large value, its origin (which task produced it), and its
-- result.
-- Returns how many entries were refused, and how many evicted.

--include ../../redis/reserve.lua
--include entries.lua

-- A full Redis stores no new entry. The old entry is still deleted, because it is outdated.
local isServerFull = isRedisFull(sums)
allowBoundedWrites(sums)
local maxEntries, maxBytes, maxLarge = tonumber(ARGV[1]), tonumber(ARGV[2]), tonumber(ARGV[3])
local refused, evicted = 0, 0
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
