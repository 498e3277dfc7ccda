-- Returns the PTTL of each key.
local times = {}
for at, key in ipairs(KEYS) do times[at] = redis.call('PTTL', key) end
return times
