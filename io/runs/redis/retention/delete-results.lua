-- Deletes task results of an ended run for the garbage collector, unless the run is live again or has changed. ARGV,
-- after those of `ended-run.lua`: the keys of the results.
--include ended-run.lua
redis.call('UNLINK', unpack(ARGV, 4))
return 1
