-- The heartbeat of a TypeScript worker: renews its lease, and the timestamps of the messages that it holds.
--
-- Each start of a worker process in a pod (an incarnation) takes its number from a counter in Redis. If Redis has lost
-- the counter, the script restores it. Otherwise the pod's next process would get the same number as this one.
--
-- KEYS: the lease, the in-flight record, its index, the pod's incarnation counter.
-- ARGV: the lease's text, its TTL in milliseconds, the number of the worker process, then the tags.
-- Returns the tags that no longer belong to the worker.

--include ../../../redis/bounded-writes.lua

allowBoundedWrites(KEYS[1])
redis.call('SET', KEYS[1], ARGV[1], 'PX', ARGV[2])
if tonumber(redis.call('GET', KEYS[4]) or '0') < tonumber(ARGV[3]) then redis.call('SET', KEYS[4], ARGV[3]) end
if #ARGV < 4 then return {} end
local time = redis.call('TIME')
local score = time[1] .. '.' .. string.format('%06d', time[2])
local lost = {}
for i = 4, #ARGV do
  if redis.call('HEXISTS', KEYS[2], ARGV[i]) == 1 then
    redis.call('ZADD', KEYS[3], 'XX', score, ARGV[i])
  else
    lost[#lost + 1] = ARGV[i]
  end
end
return lost
