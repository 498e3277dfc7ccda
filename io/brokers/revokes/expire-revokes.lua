-- Expires stored revokes. Redis stores each task id or stamp that a client has revoked, so that workers discard the
-- matching messages. Without an expiry, no new task could use that id or stamp. The operator runs this script
-- periodically. `discards.lua` describes the keys.
--
-- A revoke ends in one of three ways:
-- - A worker has claimed a message with the revoked id, in order to discard it. The revoke must outlast that claim,
--   because the worker may die, and more messages may have the id. The script deletes the revoke once the message's
--   queue is idle, or three hours after the claim.
-- - No worker has claimed a matching message. The revoke applies for three hours, as in Celery. Beyond those, it must
--   still stop the messages that were sent before it, but a message does not say when it was sent. So the script keeps
--   a cutoff time for each queue, and moves it forward as old messages leave. A revoke that is older than both three
--   hours and the cutoff no longer applies to that queue.
-- - The revoke is a week old. The script then deletes it in any case.
--
-- ARGV: the key prefix, then for each queue its name and its activity when the operator last measured it:
-- - `Idle`: the queue has no message, either waiting or in flight.
-- - `Active`: each of its messages is in flight or parked, which means that it waits in a per-key queue in Redis.
-- - `Backlog`: messages may be waiting in the queue itself.
-- Returns -1 if no revoke is stored, 1 if the script should be called again immediately, and otherwise 0.

--include discards.lua
--include mark-revoked.lua

-- The assumed maximum time since the operator measured the activity of the queues.
local READING_AGE_MS = 2000
local BATCH_SIZE = 1000

local prefix, time = ARGV[1], redis.call('TIME')
local revoked, marked, cutoffs = prefix .. 'REVOKED_KEY', prefix .. 'MARKED_KEY', prefix .. 'REVOKE_CUTOFFS_KEY'
local nowMs, remaining = time[1] * 1000 + math.floor(time[2] / 1000), BATCH_SIZE
local function digits(number) return string.format('%.0f', number) end
local function keyQueuesKey(queue, name) return prefix .. 'KEY_QUEUES_KEY' .. queue .. '$' .. name end
local function isParked(queue, id) return redis.call('HEXISTS', keyQueuesKey(queue, 'texts'), id) == 1 end
local function cutoffOf(field) return tonumber(redis.call('HGET', cutoffs, field)) or 0 end

local function raiseCutoff(field, toMs)
  if toMs > cutoffOf(field) then redis.call('HSET', cutoffs, field, digits(toMs)) end
end

-- Calls `visit` with the members of a sorted set up to a score, as far as the batch allows.
local function eachBefore(key, beforeMs, visit)
  local found = redis.call('ZRANGEBYSCORE', key, '-inf', digits(beforeMs), 'WITHSCORES', 'LIMIT', 0, math.max(0, remaining))
  for at = 1, #found, 2 do visit(found[at], tonumber(found[at + 1])) end
  remaining = remaining - #found / 2
end

-- Removes the mark of a revoke, but not that of a cancel or of a later revoke.
local function unmark(queue, id, untilMs)
  local seconds = tonumber(redis.call('ZSCORE', marked, id)) or 0
  if seconds % 1 ~= 0 and math.floor(seconds) * 1000 > untilMs then return end
  if seconds % 1 ~= 0 then redis.call('ZREM', marked, id) end
  redis.call('ZREM', prefix .. 'REVOKE_MARKS_KEY' .. queue, id)
end

local function removeDiscarded(queue, beforeMs)
  local discarded = prefix .. 'DISCARDED_KEY' .. queue
  eachBefore(discarded, beforeMs, function(id, discardedMs)
    -- The id may have been used and revoked again. The margin is needed because the operator and the workers store the
    -- same revoke at different moments.
    local untilMs = discardedMs + READING_AGE_MS
    redis.call('ZREM', discarded, id)
    unmark(queue, id, untilMs)
    if (tonumber(redis.call('ZSCORE', revoked, id)) or 0) <= untilMs then redis.call('ZREM', revoked, id, replacedCallMember(id)) end
  end)
end

-- No discard is recorded for a message that was purged.
local function removeOldMarks(queue)
  local marks = prefix .. 'REVOKE_MARKS_KEY' .. queue
  eachBefore(marks, math.min(cutoffOf(queue), nowMs - REVOKED_MS), function(id, markedMs)
    if isParked(queue, id) then return markRevoked(prefix, id, time, queue) end
    unmark(queue, id, markedMs)
    redis.call('ZREM', marks, id)
  end)
end

-- A parked message can be found by its id, so it gets a mark instead of delaying the cutoff.
local function raiseIdCutoff(queue, toMs)
  if redis.call('EXISTS', keyQueuesKey(queue, 'texts')) == 1 then
    local ending = redis.call('ZRANGEBYSCORE', revoked, '(' .. digits(cutoffOf(queue)), digits(toMs))
    for _, id in ipairs(ending) do
      if isParked(queue, id) then markRevoked(prefix, id, time, queue) end
    end
    remaining = remaining - #ending
  end
  raiseCutoff(queue, toMs)
end

-- Returns the lowest arrival number among the parked messages, of any priority. `open-key-queues.lua` describes the
-- scores.
local function oldestArrival(queue)
  local RANK, oldest, from = 2 ^ 44, math.huge, 0
  while true do
    local score = tonumber(redis.call('ZRANGEBYSCORE', keyQueuesKey(queue, 'order'), digits(from), '+inf', 'WITHSCORES', 'LIMIT', 0, 1)[2])
    if not score then return oldest end
    oldest, from = math.min(oldest, score % RANK), score - score % RANK + RANK
  end
end

-- No index finds parked messages by a header. So a checkpoint stores the pending cutoff and the latest arrival number,
-- and takes effect when all messages up to that number have left. New rules renumber the messages, which voids it.
local function raiseHeaderCutoff(queue, toMs)
  local field, checkpointField, oldest = 'headers\n' .. queue, 'checkpoint\n' .. queue, oldestArrival(queue)
  if oldest == math.huge then return raiseCutoff(field, toMs) end
  local sorting, latest = unpack(redis.call('HMGET', keyQueuesKey(queue, 'state'), 'sorting', 'number'))
  local wantedMs, number, sortedBy = string.match(redis.call('HGET', cutoffs, checkpointField) or '', '^(%d+) (%d+) (.*)')
  if sortedBy == sorting and tonumber(number) <= tonumber(latest) then
    if oldest <= tonumber(number) then return end
    raiseCutoff(field, tonumber(wantedMs))
  end
  redis.call('HSET', cutoffs, checkpointField, digits(toMs) .. ' ' .. (latest or 0) .. ' ' .. (sorting or ''))
end

-- The removal comes first, because a full Redis lets a script continue once it has written.
redis.call('ZREMRANGEBYSCORE', revoked, '-inf', digits(nowMs - MAX_REVOKE_AGE_MS))

for at = 2, redis.call('EXISTS', revoked) == 1 and #ARGV or 0, 2 do
  if remaining <= 0 then break end
  local queue, activity = ARGV[at], ARGV[at + 1]
  removeDiscarded(queue, nowMs - (activity == 'Idle' and READING_AGE_MS or REVOKED_MS))
  if activity ~= 'Backlog' then
    -- A message that is in flight may be requeued.
    local toMs = nowMs - (activity == 'Idle' and READING_AGE_MS or REVOKED_MS)
    raiseIdCutoff(queue, toMs)
    raiseHeaderCutoff(queue, toMs)
    removeOldMarks(queue)
  end
end

local newestMs = redis.call('ZRANGE', revoked, -1, -1, 'WITHSCORES')[2]
if not newestMs then
  redis.call('DEL', cutoffs)
  return -1
end
for _, key in ipairs({revoked, cutoffs}) do redis.call('PEXPIREAT', key, digits(newestMs + MAX_REVOKE_AGE_MS)) end
return remaining <= 0 and 1 or 0
