-- Notes that a worker is done with messages. `calls.lua` has the keys and `worker`.
--
--   message.overSeconds  for how long a copy must not run. 0: the task is not over, and whoever gets the message runs it
--   message.leavesBook   optional: its entry is to be removed. Otherwise another script does that, or has done it
--   message.call         absent for an entry of which the worker knows nothing
-- If the text of a message is not empty, the operator sends it to RabbitMQ.

--include calls.lua

-- Until then the worker has heard that the book no longer has the message, and `keep.lua` is not asked about it.
local FREE_SECONDS = 600

-- A copy that waits may be looked at late, if its worker is busy.
local AWAITED_SECONDS = 3600

local function write(message, seconds, ...)
  local digits = string.format('%d', seconds > 0 and seconds or FREE_SECONDS)
  local text = (seconds > 0 and 'Over ' .. digits or 'Free') .. '\n' .. book .. '\n' .. message.tag
  return callOrAllow(allowBoundedWrites, 'SET', keyOf(message), text, 'EX', digits, ...)
end

local function noteFinished(message)
  local seconds = message.overSeconds
  -- Nearly always the call was this worker's, so one command writes and reads. Anything else is put right after it.
  local text = write(message, seconds, 'GET')
  if text == heldHere .. message.tag then return older.noteFinished(message, seconds > 0) end
  local before = stateIn(text)
  local longer = before.over or (seconds > 0 and says(before, 'isAwaited') and AWAITED_SECONDS)
  if before.isHeld and not isOwn(before, message) then
    redis.call('SET', keyOf(message), text, 'EX', HELD_SECONDS)
  elseif longer and longer > seconds then
    write(message, longer)
  end
  older.noteFinished(message, false)
end

for at, message in ipairs(request.messages) do
  if (ARGV[at + 2] or '') ~= '' then callOrAllow(allowBoundedWrites, 'RPUSH', prefix .. 'arp:back', ARGV[at + 2]) end
  if message.call then noteFinished(message) end
  if message.leavesBook then
    redis.call('HDEL', book, message.tag, message.tag .. RELEASED)
    redis.call('ZREM', index, message.tag, message.tag .. RELEASED)
  end
end
return #request.messages
