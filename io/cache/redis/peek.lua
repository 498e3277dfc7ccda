-- Reads the metadata of cache entries, which does not count as a use.
--
-- KEYS: see `entries.lua`.
-- ARGV: for each query a key or '', and an origin. Without a key, it reads the newest entry of the origin's task.
-- Returns the key and the metadata for each query. The key is '?' if it is unknown whether an entry exists.

--include entries.lua

local found = {}
for i = 1, #ARGV, 2 do
  local key = ARGV[i] ~= '' and ARGV[i] or redis.call('HGET', newest, taskIn(ARGV[i + 1]))
  found[i] = key or (now < tonumber(olderUntil()) and '?' or '')
  found[i + 1] = key and redis.call('HGET', entries, key) or ''
end
return found
