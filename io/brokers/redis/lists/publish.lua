-- Publishes messages and wakes a worker of each queue. It publishes all or none, since a refused caller repeats the
-- whole call.
--
-- ARGV: for each message its list, its queue's wake-up list and its text.
-- Returns the number of messages.

--include ../../../redis/reserve.lua
useReserve(ARGV[2], 1)
--include ../wake-worker.lua

for i = 1, #ARGV, 3 do
  redis.call('LLEN', ARGV[i])
  redis.call('LLEN', ARGV[i + 1])
end
local wakeLists = {}
for i = 1, #ARGV, 3 do
  redis.call('LPUSH', ARGV[i], ARGV[i + 2])
  wakeLists[ARGV[i + 1]] = true
end
for wakeList in pairs(wakeLists) do wakeWorker(wakeList) end
return #ARGV / 3
