-- Previews task results without fetching them.
--
-- KEYS: the results.
-- ARGV: the minimum length for which the tail is returned, and the size of the tail.
-- Returns the length, the first 32 bytes and the tail of each result, as one flat list.

local replies = {}
for i, key in ipairs(KEYS) do
  -- A key of another type holds no result, and must not hide the others.
  local length = tonumber(redis.pcall('STRLEN', key)) or 0
  replies[i * 3 - 2] = length
  replies[i * 3 - 1] = length == 0 and '' or redis.call('GETRANGE', key, 0, 31)
  replies[i * 3] = length < tonumber(ARGV[1]) and '' or redis.call('GETRANGE', key, -tonumber(ARGV[2]), -1)
end
return replies
