-- Broadcasts Celery's remote control commands to every worker, and prepares a reply list with a TTL.
--
-- KEYS: the reply list, and any key that the Redis account may use (`bounded-writes.lua`).
-- ARGV: the TTL of replies in seconds, the pub/sub channel, then the commands.
-- Returns how many workers received the last command.

--include ../../redis/bounded-writes.lua

allowBoundedWrites(KEYS[2])
redis.call('DEL', KEYS[1])
redis.call('LPUSH', KEYS[1], '')
redis.call('EXPIRE', KEYS[1], ARGV[1])
local receivers = 0
for i = 3, #ARGV do receivers = redis.call('PUBLISH', ARGV[2], ARGV[i]) end
return receivers
