-- Looks up entries of the task result cache for a run. A hit makes the entry the most recently used one. If its result
-- is a large value, stored outside Redis, the run is also added to the set of runs that use that value.
--
-- KEYS: see `entries.lua`.
-- ARGV: the run, the key prefix of those sets, then for each query the cache key and the maximum age in milliseconds.
-- Returns the metadata and the result for each query, or two '' for a miss. It stops early if the reply gets too large.

--include ../../redis/reserve.lua
useReserve(KEYS[1], 1)
--include entries.lua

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
    if bytes > MAX_CACHE_REPLY_BYTES then break end
  end
end
return found
