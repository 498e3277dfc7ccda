-- Records in Redis that a worker has finished with RabbitMQ messages, so that a redelivered copy of an ended task is
-- dropped. `calls.lua` describes KEYS and ARGV.
--
-- - message.overSeconds: for how long a copy of the message must not run. 0 means that the task has not ended, and
--   whoever gets the message next runs it.
-- - message.leavesBook: optional. Remove the message from the worker's in-flight record, the Redis hash of the messages
--   that it holds. Without this flag, another script removes it.
-- - message.call, message.queue: absent if the worker found the tag in its record, but does not hold it.
-- The text passed for a message is usually empty. Otherwise it is a message for the operator to publish to RabbitMQ.

--include calls.lua

-- How long the state `Free` (given up without running to its end) is stored. Within this time the worker learns that
-- its record no longer has the message, so it will not add it again with `restore-record.lua`.
local FREE_SECONDS = 600

-- How long the end of a task is stored if another worker waits with a copy. A busy worker may check its copy late.
local AWAITED_SECONDS = 3600

local function write(message, seconds, ...)
  local digits = string.format('%d', seconds > 0 and seconds or FREE_SECONDS)
  local holder = markOf(message.queue) .. ' ' .. inFlight .. '\n' .. message.tag
  local text = (seconds > 0 and 'Over ' .. digits or 'Free') .. '\n' .. holder
  return callOrAllow(allowBoundedWrites, 'SET', message.key, text, 'EX', digits, ...)
end

local function writeBack(key, state)
  if not state.text then return redis.call('DEL', key) end
  redis.call('SET', key, state.text, 'EX', state.isHeld and HELD_SECONDS or state.over or FREE_SECONDS)
end

-- Returns whether the in-flight record had the message.
local function leaveRecord(message)
  redis.call('ZREM', index, message.tag, message.tag .. RELEASED)
  return redis.call('HDEL', inFlight, message.tag, message.tag .. RELEASED) > 0
end

local function recordFinished(message)
  local seconds = message.overSeconds
  -- The shared key nearly always names this worker, or is absent because a short task was never recorded. So one
  -- command writes and reads. The other cases are corrected below.
  message.key = sharedKeyOf(message)
  local text = write(message, seconds, 'GET')
  local wasRecorded = not message.leavesBook or leaveRecord(message)
  if text == heldTextOf(message) then return end
  local before = stateIn(text)
  if (text or wasRecorded) and before.mark ~= markOf(message.queue) then
    writeBack(message.key, before)
    before = readState(message)
    write(message, seconds)
  end
  local longer = before.over or (seconds > 0 and hasFlag(before, 'isAwaited') and AWAITED_SECONDS)
  if before.isHeld and not isOwn(before, message) then
    writeBack(message.key, before)
  elseif longer and longer > seconds then
    write(message, longer)
  end
end

for at, message in ipairs(request.messages) do
  if (ARGV[at + 2] or '') ~= '' then callOrAllow(allowBoundedWrites, 'RPUSH', prefix .. 'arp:back', ARGV[at + 2]) end
  if message.call then recordFinished(message) elseif message.leavesBook then leaveRecord(message) end
end
return #request.messages
