-- Records in the index that a run is compacted. Its own ARGV: the revision that its status shows; '1' if no round can
-- follow, so that it needs no texts any more; and the key of its tombstone if no worker will ask for a claim, or else ''.
--include ended-run.lua
if ARGV[5] == '1' then
  redis.call('UNLINK', kept)
  redis.call('HSET', head, 'final', '1')
end
-- A tombstone is a record that has only its owner (`objectless/redis/write.lua`).
if ARGV[6] ~= '' and redis.call('HLEN', ARGV[6]) == 1 and redis.call('TTL', ARGV[6]) > TOMBSTONE_SECONDS then
  redis.call('EXPIRE', ARGV[6], TOMBSTONE_SECONDS)
end
redis.call('HSET', index, uid, ARGV[4])
if redis.call('TTL', index) == -1 then redis.call('EXPIRE', index, RECORD_SECONDS) end
return 1
