-- Expires the keys that a queue leaves behind once no operator has seen its TaskQueue for `ORPHANED_SECONDS`. Several
-- connections may share these keys, so a queue that the caller does not list may still have a TaskQueue.
--
-- KEYS: the queues by when they were last seen, those without a schedule, the counts of claimed messages, the queue
-- declarations.
-- ARGV: the key prefix of dead letters, that of wake-up lists, 1 if the server evicts keys, then the queues that have a
-- TaskQueue.
-- Returns for each other queue with dead letters its name, their number, and the seconds since it was seen.

--include ../../redis/bounded-writes.lua
local seen, off, taken, declarations = unpack(KEYS)
local now, isPresent, orphans = tonumber(redis.call('TIME')[1]), {}, {}
-- An expiry would let a server with a volatile-* policy evict the key. There, this script deletes it when it is due.
local function expire(key, seconds)
  if ARGV[3] == '1' and seconds > 0 then redis.call('PERSIST', key) else redis.call('EXPIRE', key, seconds) end
end
allowBoundedWrites(seen)
for at = 4, #ARGV do
  isPresent[ARGV[at]] = true
  redis.call('ZADD', seen, now, ARGV[at])
  redis.call('PERSIST', ARGV[1] .. ARGV[at])
end
-- Every deleted queue is in this set, also one that was deleted before 0.5.0.
for _, queue in ipairs(redis.call('SMEMBERS', off)) do redis.call('ZADD', seen, 'NX', now, queue) end

local flat = redis.call('ZRANGE', seen, 0, -1, 'WITHSCORES')
for at = 1, #flat, 2 do
  local queue, absentSeconds = flat[at], now - flat[at + 1]
  if not isPresent[queue] then
    expire(ARGV[1] .. queue, ORPHANED_SECONDS - absentSeconds)
    -- Older workers set no expiry on a wake-up list.
    redis.call('EXPIRE', ARGV[2] .. queue, ORPHANED_SECONDS - absentSeconds)
    local count = redis.call('LLEN', ARGV[1] .. queue)
    if count > 0 then orphans[#orphans + 1] = {queue, count, absentSeconds} end
  end
  if absentSeconds >= ORPHANED_SECONDS then
    redis.call('ZREM', seen, queue)
    redis.call('SREM', off, queue)
    redis.call('HDEL', taken, queue)
    redis.call('HDEL', declarations, queue)
  end
end
for _, key in ipairs(KEYS) do expire(key, ORPHANED_SECONDS) end
return orphans
