-- Marks task ids as withdrawn, so that workers discard their messages, and removes the marks that have expired. A mark
-- is an id in the sorted set of withdrawn ids.
--
-- KEYS: the set of marks.
-- ARGV: their TTL in seconds, then the ids.
-- Returns the number of ids.

local now = tonumber(redis.call('TIME')[1])
redis.call('ZREMRANGEBYSCORE', KEYS[1], '-inf', now - tonumber(ARGV[1]))
for i = 2, #ARGV do redis.call('ZADD', KEYS[1], now, ARGV[i]) end
redis.call('EXPIRE', KEYS[1], ARGV[1])
return #ARGV - 1
