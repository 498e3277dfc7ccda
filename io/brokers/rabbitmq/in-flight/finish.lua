-- Records in Redis that a worker has finished with RabbitMQ messages, so that a redelivered copy of an ended task is
-- dropped. `calls.lua` describes KEYS and ARGV.
--
-- - message.overSeconds: for how long a copy of the message must not run. 0 means that the task has not ended, and
--   whoever gets the message next runs it.
-- - message.leavesBook: optional. Remove the message from the worker's in-flight record, the Redis hash of the messages
--   that it holds. Without this flag, another script removes it.
-- - message.call: the message's identity. Absent if the worker found the tag in its record, but does not hold it.
-- The text passed for a message is usually empty. Otherwise it is a message for the operator to publish to RabbitMQ.

--include calls.lua

-- How long the state `Free` (given up without running to its end) is stored. Within this time the worker learns that
-- its record no longer has the message, so it will not add it again with `restore-record.lua`.
local FREE_SECONDS = 600

-- How long the end of a task is stored if another worker waits with a copy. A busy worker may check its copy late.
local AWAITED_SECONDS = 3600

local function write(message, seconds, ...)
  local digits = string.format('%d', seconds > 0 and seconds or FREE_SECONDS)
  local text = (seconds > 0 and 'Over ' .. digits or 'Free') .. '\n' .. inFlight .. '\n' .. message.tag
  return callOrAllow(allowBoundedWrites, 'SET', keyOf(message), text, 'EX', digits, ...)
end

local function recordFinished(message)
  local seconds = message.overSeconds
  -- The call nearly always belongs to this worker, so one command writes and reads. The other cases are corrected
  -- below.
  local text = write(message, seconds, 'GET')
  if text == heldHere .. message.tag then return older.recordFinished(message, seconds > 0) end
  local before = stateIn(text)
  local longer = before.over or (seconds > 0 and hasFlag(before, 'isAwaited') and AWAITED_SECONDS)
  if before.isHeld and not isOwn(before, message) then
    redis.call('SET', keyOf(message), text, 'EX', HELD_SECONDS)
  elseif longer and longer > seconds then
    write(message, longer)
  end
  older.recordFinished(message, false)
end

for at, message in ipairs(request.messages) do
  if (ARGV[at + 2] or '') ~= '' then callOrAllow(allowBoundedWrites, 'RPUSH', prefix .. 'arp:back', ARGV[at + 2]) end
  if message.call then recordFinished(message) end
  if message.leavesBook then
    redis.call('HDEL', inFlight, message.tag, message.tag .. RELEASED)
    redis.call('ZREM', index, message.tag, message.tag .. RELEASED)
  end
end
return #request.messages
