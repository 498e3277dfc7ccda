-- Deletes one batch of a namespace's old logs.
--
-- KEYS: see `log-index.lua`.
-- ARGV: the maximum age in milliseconds.
-- Returns the number deleted.

--include log-index.lua
return dropOlderThan(ARGV[1])
