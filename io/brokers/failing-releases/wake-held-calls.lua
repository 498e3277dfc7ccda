-- Makes the calls due that workers of 0.10.0 have put into the schedule to wait for a working release, and keeps those
-- workers from holding more: they do so only while the hash has the field `pool`. A call that this misses is due within
-- an hour anyway. Remove in 0.12.0.
--
-- KEYS: none. ARGV: the key prefix, and the pool as `<namespace>:<name>`. Returns 1 if it must be called again.

local prefix, key = ARGV[1], ARGV[1] .. 'arp:failing:' .. ARGV[2]

--include ../redis/schedule-functions.lua

-- A worker stores a call in the schedule within this time after it has listed the call as held.
local STORE_MS = 30000

redis.call('HDEL', key, 'pool')
local fields, reply = redis.call('HGETALL', key), 0
for f = 1, #fields, 2 do
  local heldKey, queue = key .. ':held:' .. fields[f], cjson.decode(fields[f + 1]).queue
  -- The scores are the times at which the calls were held, so they return in that order.
  local held = redis.call('ZRANGE', heldKey, 0, MESSAGE_BATCH_SIZE - 1, 'WITHSCORES')
  for i = 1, #held, 2 do
    local isDone = now > held[i + 1] + STORE_MS
    for _, name in ipairs(named(cjson.encode(held[i]))) do
      local entryId, itsQueue = parseName(name)
      if itsQueue == queue and redis.call('ZADD', (select(2, keysOf(queue))), 'XX', 'CH', held[i + 1], entryId) == 1 then isDone = true end
    end
    if isDone then reply = redis.call('ZREM', heldKey, held[i]) end
  end
  if #held > 0 then updateFirstDue(queue) end
  if reply == 1 then break end
end
return reply
