-- Deletes results of an ended run. Its own ARGV: their keys.
--include ended-run.lua
redis.call('UNLINK', unpack(ARGV, 4))
return 1
