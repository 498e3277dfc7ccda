-- Removes the revokes that have done their work, so that their ids can be used again. `discards.lua` has the keys.
--
-- A revoke is not removed when its message is taken: the worker may die, and more messages may have the same id. It goes
-- once the queue has been idle after that, or when Celery's workers would have forgotten it.
--
-- ARGV: the prefix of the keys, then for each queue its name, and 1 if it was idle in the latest reading.
-- Returns -1 if no revoke is stored, 1 if the script should be called again at once, and otherwise 0.

-- The reading is taken to be at most this old.
local READING_AGE_MS = 2000
local BATCH_SIZE = 1000

local prefix, time = ARGV[1], redis.call('TIME')
local revoked, marked, idleQueues = prefix .. 'REVOKED_KEY', prefix .. 'MARKED_KEY', prefix .. 'IDLE_QUEUES_KEY'
local nowMs, left = time[1] * 1000 + math.floor(time[2] / 1000), BATCH_SIZE
local function digits(number) return string.format('%.0f', number) end

local function removeDiscarded(queue, beforeMs)
  local discarded = prefix .. 'DISCARDED_KEY' .. queue
  local found = redis.call('ZRANGEBYSCORE', discarded, '-inf', digits(beforeMs), 'WITHSCORES', 'LIMIT', 0, left)
  for at = 1, #found, 2 do
    local id = found[at]
    redis.call('ZREM', discarded, id)
    -- The id may have been used and revoked again. But the operator and the workers store one revoke at different moments.
    if (tonumber(redis.call('ZSCORE', revoked, id)) or 0) <= found[at + 1] + READING_AGE_MS then
      redis.call('ZREM', revoked, id)
      if (tonumber(redis.call('ZSCORE', marked, id)) or 0) % 1 ~= 0 then redis.call('ZREM', marked, id) end
    end
  end
  left = left - #found / 2
end

for at = 2, redis.call('EXISTS', revoked) == 1 and #ARGV or 0, 2 do
  local queue, isIdle = ARGV[at], ARGV[at + 1] == '1'
  removeDiscarded(queue, nowMs - (isIdle and READING_AGE_MS or REVOKED_MS))
  if isIdle then redis.pcall('HSET', idleQueues, queue, digits(nowMs - READING_AGE_MS)) end
end

redis.call('ZREMRANGEBYSCORE', revoked, '-inf', digits(nowMs - MAX_REVOKE_AGE_MS))
local newestMs = redis.call('ZRANGE', revoked, -1, -1, 'WITHSCORES')[2]
if not newestMs then
  redis.call('DEL', idleQueues)
  return -1
end
-- Workers of 0.4.0 shorten the life of the key to three hours whenever they store a revoke.
for _, key in ipairs({revoked, idleQueues}) do redis.call('PEXPIREAT', key, digits(newestMs + MAX_REVOKE_AGE_MS)) end
return left == 0 and 1 or 0
