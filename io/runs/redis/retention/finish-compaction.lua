-- The garbage collector compacts an ended run by deleting the copies of results that it no longer needs. This is the
-- last step: it marks the run as compacted in the index of its namespace. If the run cannot be retried, the script also
-- deletes all results that the run itself retains.
--
-- ARGV, after those of `ended-run.lua`: the revision that the run's status shows; '1' if the run cannot be retried; and
-- the key of the run's tombstone if its TTL may be shortened, or else ''.
--include ended-run.lua
if ARGV[5] == '1' then
  redis.call('UNLINK', retained)
  redis.call('HSET', head, 'final', '1')
end
-- If the operator took the run over from workers that sent each next step, a tombstone tells them to send no more. It
-- is a hash with only the field `owner` (`io/canvas-runs/redis/write.lua`).
if ARGV[6] ~= '' and redis.call('HLEN', ARGV[6]) == 1 and redis.call('TTL', ARGV[6]) > TOMBSTONE_SECONDS then
  redis.call('EXPIRE', ARGV[6], TOMBSTONE_SECONDS)
end
redis.call('HSET', index, uid, ARGV[4])
if redis.call('TTL', index) == -1 then redis.call('EXPIRE', index, RECORD_SECONDS) end
return 1
