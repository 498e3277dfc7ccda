-- Returns the remaining time to live (PTTL) of each key. The garbage collector of ended runs uses it to check many keys
-- in one call.
local times = {}
for at, key in ipairs(KEYS) do times[at] = redis.call('PTTL', key) end
return times
