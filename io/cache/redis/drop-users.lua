-- Removes runs from the users of cached large values.
--
-- KEYS: the sets of users.
-- ARGV: the runs.
-- Returns 0.

local isStale = {}
for _, run in ipairs(ARGV) do isStale[run] = true end
for _, key in ipairs(KEYS) do
  for _, run in ipairs(redis.call('SMEMBERS', key)) do
    if isStale[run] then redis.call('SREM', key, run) end
  end
end
return 0
