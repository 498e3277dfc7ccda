-- Clears suspects whose tasks ended without killing the worker. A death with no remaining suspects is deleted. A
-- suspect is a task that was running when a worker died, and that reruns in isolation to find the cause.
--
-- KEYS: the hash of deaths.
-- ARGV: for each cleared suspect its death.
-- Returns the number of suspects.

--include ../../../redis/bounded-writes.lua

allowBoundedWrites(KEYS[1])
for i = 1, #ARGV do
  if redis.call('HINCRBY', KEYS[1], ARGV[i], -1) <= 0 then redis.call('HDEL', KEYS[1], ARGV[i]) end
end
return #ARGV
