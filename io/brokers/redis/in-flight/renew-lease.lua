-- Renews a TypeScript worker's lease and the scores of its in-flight messages. It also restores the pod's count of
-- worker starts (incarnations) if that was lost with the server's data, so that the next process does not get this
-- one's number.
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
