-- For each large value in the task result cache, Redis has a set of its users: the runs that got the value from the
-- cache. This script removes some runs from such sets.
--
-- KEYS: the sets of users.
-- ARGV: the runs to remove.
-- Returns 0.

local isStale = {}
for _, run in ipairs(ARGV) do isStale[run] = true end
for _, key in ipairs(KEYS) do
  for _, run in ipairs(redis.call('SMEMBERS', key)) do
    if isStale[run] then redis.call('SREM', key, run) end
  end
end
return 0
