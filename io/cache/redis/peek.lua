-- Reads the metadata of entries in the task result cache, without changing the order in which they are evicted.
--
-- KEYS: see `entries.lua`.
-- ARGV: for each query a cache key or '', and an origin, the JSON that names a task and its cache version. Without a
-- key, the script reads the newest entry of that task and version.
-- Returns the key and the metadata for each query. The metadata is '' if there is no entry.

--include entries.lua

local found = {}
for i = 1, #ARGV, 2 do
  local key = ARGV[i] ~= '' and ARGV[i] or redis.call('HGET', newest, taskIn(ARGV[i + 1]))
  found[i] = key or ''
  found[i + 1] = key and redis.call('HGET', entries, key) or ''
end
return found
