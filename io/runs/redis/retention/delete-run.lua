-- Deletes the state of an ended run for the garbage collector. Its 48-bit run id stays reserved while results with that
-- id exist.
-- ARGV, after those of `ended-run.lua`: for how many milliseconds they will, or '' if that is unknown.
--include ended-run.lua
redis.call('UNLINK', head, slots, retained, outbox)
redis.call('HDEL', index, uid)
if ARGV[4] ~= '' and redis.call('GET', reservation) == uid and tonumber(ARGV[4]) < redis.call('PTTL', reservation) then
  redis.call('PEXPIRE', reservation, ARGV[4])
end
return 1
