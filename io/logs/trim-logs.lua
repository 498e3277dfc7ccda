-- Drops some old logs, and returns how many. ARGV: the greatest age that stays, in milliseconds.
--include log-index.lua
return dropOlderThan(ARGV[1])
