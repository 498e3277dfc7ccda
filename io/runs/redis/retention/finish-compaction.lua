-- The garbage collector's last step in compacting an ended run: marks it as compacted in the namespace's index, and
-- deletes its retained results if it cannot be retried.
-- ARGV, after those of `ended-run.lua`: the revision that its status shows; '1' if the run cannot be retried; and the
-- key of its tombstone if no worker will try to claim a step any more, or else ''.
--include ended-run.lua
if ARGV[5] == '1' then
  redis.call('UNLINK', retained)
  redis.call('HSET', head, 'final', '1')
end
-- A tombstone is the record of a worker-driven run with only the field `owner` (`io/canvas-runs/redis/write.lua`).
if ARGV[6] ~= '' and redis.call('HLEN', ARGV[6]) == 1 and redis.call('TTL', ARGV[6]) > TOMBSTONE_SECONDS then
  redis.call('EXPIRE', ARGV[6], TOMBSTONE_SECONDS)
end
redis.call('HSET', index, uid, ARGV[4])
if redis.call('TTL', index) == -1 then redis.call('EXPIRE', index, RECORD_SECONDS) end
return 1
