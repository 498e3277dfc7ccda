-- Records in Redis that a worker has finished with RabbitMQ messages, so that a redelivered copy of an ended task is
-- dropped. `calls.lua` describes the keys and `worker`.
--
-- - message.overSeconds: how long a copy must not run. 0 means that the task has not ended, and whoever gets the
--   message runs it.
-- - message.leavesBook: optional. Remove its entry from the in-flight record. Otherwise another script does that, or
--   has done it.
-- - message.call: absent for an entry of which the worker knows nothing.
-- If the text of a message is not empty, the operator publishes it to RabbitMQ.

--include calls.lua

-- Within this time the worker has learned that its in-flight record no longer has the message, and does not pass it to
-- `restore-record.lua`.
local FREE_SECONDS = 600

-- A waiting copy may be checked late, if its worker is busy.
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
