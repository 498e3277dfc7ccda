-- A worker that receives a task that it has not registered asks the operator whether another worker has it. This script
-- records the worker's report, and reads the operator's reply if there is one yet. It records nothing unless an
-- operator has registered itself in this Redis database, because nobody would reply.
--
-- KEYS: the sorted set of reports, the hash of replies, the key with which an operator registers itself.
-- ARGV: the report, the field of its reply, the TTL of reports in milliseconds, and their maximum number.
-- Returns the time, 1 if there is an operator and otherwise 0, and the reply if there is one.

local time = redis.call('TIME')
local now = time[1] * 1000 + math.floor(time[2] / 1000)
if redis.call('EXISTS', KEYS[3]) == 0 then return {now, 0} end
redis.call('ZREMRANGEBYSCORE', KEYS[1], '-inf', now - tonumber(ARGV[3]))
redis.call('ZADD', KEYS[1], now, ARGV[1])
redis.call('ZREMRANGEBYRANK', KEYS[1], 0, -1 - tonumber(ARGV[4]))
redis.call('PEXPIRE', KEYS[1], ARGV[3])
return {now, 1, redis.call('HGET', KEYS[2], ARGV[2])}
