-- When a worker dies while it runs several tasks, each of them is a suspect, and reruns in isolation to find the cause.
-- Redis counts the remaining suspects of each death. This script lowers that count for each suspect that has ended
-- without killing its worker, and deletes a death whose count reaches zero.
--
-- KEYS: the hash of those counts, by death.
-- ARGV: for each suspect that has ended, the death of which it was suspected.
-- Returns the number of arguments.

--include ../../../redis/bounded-writes.lua

allowBoundedWrites(KEYS[1])
for i = 1, #ARGV do
  if redis.call('HINCRBY', KEYS[1], ARGV[i], -1) <= 0 then redis.call('HDEL', KEYS[1], ARGV[i]) end
end
return #ARGV
