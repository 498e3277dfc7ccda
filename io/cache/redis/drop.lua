-- Deletes entries of the task result cache.
--
-- KEYS: see `entries.lua`.
-- ARGV: the cache keys.
-- Returns how many of them had an entry.

--include entries.lua

local dropped = 0
for _, key in ipairs(ARGV) do dropped = dropped + drop(key) end
return dropped
