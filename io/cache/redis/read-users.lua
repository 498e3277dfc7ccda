-- Reads which runs use cached large values. A folder without a cache entry gets no further users.
--
-- KEYS: the hash `folders`.
-- ARGV: `folderUsersPrefix`, then the folders.
-- Returns the users of each folder, or 1 while it has a cache entry.

local time = redis.call('TIME')
local now = time[1] * 1000 + math.floor(time[2] / 1000)
local found = {}
for i = 2, #ARGV do
  local expires = string.match(redis.call('HGET', KEYS[1], ARGV[i]) or '', '^%d+')
  found[i - 1] = expires and now < tonumber(expires) and 1 or redis.call('SMEMBERS', ARGV[1] .. ARGV[i])
end
return found
