-- Records in the index that a run is compacted. Its own ARGV: the revision that its status shows, and '1' if no round can
-- follow, so that it needs no texts any more.
--include ended-run.lua
if ARGV[5] == '1' then
  redis.call('UNLINK', kept)
  redis.call('HSET', head, 'final', '1')
end
redis.call('HSET', index, uid, ARGV[4])
if redis.call('TTL', index) == -1 then redis.call('EXPIRE', index, RECORD_SECONDS) end
return 1
