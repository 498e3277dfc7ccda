-- Deletes the state of an ended run for the garbage collector. The task ids of its results contain the run's 48-bit id,
-- so that id stays reserved until the results have expired.
-- ARGV, after those of `ended-run.lua`: the milliseconds until the last result expires, or '' if that is unknown.
--include ended-run.lua
redis.call('UNLINK', head, slots, retained, outbox)
redis.call('HDEL', index, uid)
if ARGV[4] ~= '' and redis.call('GET', reservation) == uid and tonumber(ARGV[4]) < redis.call('PTTL', reservation) then
  redis.call('PEXPIRE', reservation, ARGV[4])
end
return 1
