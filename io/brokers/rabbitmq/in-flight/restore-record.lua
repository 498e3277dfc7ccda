-- Restores the messages of running tasks to a worker's in-flight record (a Redis hash of unacknowledged messages),
-- after Redis has lost data. Only for RabbitMQ. `calls.lua` describes the keys and `worker`. The texts are the entries
-- for the record.
--
-- - request.canStop: the worker stops a task that another worker has started. Otherwise both are recorded.
-- - message.queue
-- - message.isLined: see `claim.lua`.
-- - message.isReleased: RabbitMQ no longer has the message, and its tag in the record must say so.
-- - message.isReleasing: the same, starting now. It is recorded whatever has happened to it.
--
-- Returns a JSON list that says for each message whether it is in the record. If not, the operator has requeued it, or
-- another worker runs it.

--include ../../queue-rules.lua
--include calls.lua

local function restore(message, entry)
  local isReleased = message.isReleased or message.isReleasing
  local tag = isReleased and message.tag .. RELEASED or message.tag
  if redis.call('HEXISTS', inFlight, tag) == 1 then return true end
  local state = stateIn(redis.call('GET', keyOf(message)))
  local wasUnreleased = isReleased and redis.call('HDEL', inFlight, message.tag) == 1
  if wasUnreleased then redis.call('ZREM', index, message.tag) end
  -- A data loss would have removed the call's key too. Tags repeat in some records, so a recorded end may be an old
  -- one.
  local isReturned = isOwn(state, message) and (state.isHeld or request.canStop)
  local isOthers = requeueSourceOf(state) or older.verdictOf(message)
  if not (wasUnreleased or message.isReleasing) and (isReturned or (isOthers and request.canStop)) then return false end
  redis.call('HSET', inFlight, tag, entry)
  redis.call('ZADD', index, now(), tag)
  if wasUnreleased then return true end
  recordStarts(prefix .. 'arp:traffic', message.queue, serverTime(), inFlight, {message.tag})
  if not isOthers then recordHeld(message) end
  return true
end

allowBoundedWrites(inFlight)
local replies = {}
for at, message in ipairs(request.messages) do replies[at] = restore(message, ARGV[at + 2]) end
return cjson.encode(replies)
