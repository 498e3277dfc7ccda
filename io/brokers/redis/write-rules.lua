-- Stores the traffic rules (pause, concurrency and rate limits) of queues, and wakes one worker of each queue, since it
-- may be able to claim messages now.
--
-- KEYS: the hash of rules, the hash of queues that retain failures, and the hash of throttle settings.
-- ARGV: for each queue its name, its wake-up list, and its value for each of the three hashes or an empty string.
-- Returns the number of queues.

--include ../../redis/bounded-writes.lua
allowBoundedWrites(KEYS[1])
--include wake-worker.lua

for i = 1, #ARGV, 5 do
  for k = 1, 3 do
    if ARGV[i + 1 + k] == '' then redis.call('HDEL', KEYS[k], ARGV[i])
    else redis.call('HSET', KEYS[k], ARGV[i], ARGV[i + 1 + k]) end
  end
  wakeWorker(ARGV[i + 1])
end
return #ARGV / 5
