-- Reads which runs have got a large value from the task result cache. Each such value is in a folder outside Redis.
-- While a cache entry refers to the folder, more runs may get the value. Once no entry does, the list of runs is final.
--
-- KEYS: the hash `folders`, which says when the last cache entry of each folder expires.
-- ARGV: the key prefix of the sets of runs, then the folders.
-- Returns for each folder 1 while it has a cache entry, and otherwise its runs.

local time = redis.call('TIME')
local now = time[1] * 1000 + math.floor(time[2] / 1000)
local found = {}
for i = 2, #ARGV do
  local expires = string.match(redis.call('HGET', KEYS[1], ARGV[i]) or '', '^%d+')
  found[i - 1] = expires and now < tonumber(expires) and 1 or redis.call('SMEMBERS', ARGV[1] .. ARGV[i])
end
return found
