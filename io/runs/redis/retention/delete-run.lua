-- Deletes the state of an ended run. Its 48 bits stay reserved while results with those bits exist.
-- Its own ARGV: for how many milliseconds they do, or '' if that is unknown.
--include ended-run.lua
redis.call('UNLINK', head, slots, kept, outbox)
redis.call('HDEL', index, uid)
if ARGV[4] ~= '' and redis.call('GET', reservation) == uid and tonumber(ARGV[4]) < redis.call('PTTL', reservation) then
  redis.call('PEXPIRE', reservation, ARGV[4])
end
return 1
