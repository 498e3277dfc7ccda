-- Repairs the in-flight record of a worker on RabbitMQ. That record is a Redis hash of the messages that the worker
-- holds, by delivery tag. When Redis loses data, running tasks vanish from the record, and a redelivered copy could run
-- a second time. So the worker passes the messages of its running tasks to this script, which adds them again. A Celery
-- worker also calls the script just before it acknowledges the message of a task that is still running.
--
-- `calls.lua` describes KEYS and ARGV. The text passed for each message is the value to store under its tag.
-- - request.canStop: the worker can stop its own task. A message that another worker now holds is then not added.
--   Without this flag, both workers have the message in their records.
-- - message.queue: the queue that the message came from.
-- - message.isLined: the message came from a per-key queue in Redis (`perKey` or `unique`), not straight from RabbitMQ.
-- - message.isReleased: the worker has already acknowledged the message to RabbitMQ. Its tag gets the suffix `!`.
-- - message.isReleasing: the worker is about to acknowledge the message. Its tag gets `!` too, and it is always added.
--
-- Returns a JSON list that says for each message whether it is in the record now. False means that the operator has
-- requeued the message, or that another worker runs it.

--include ../../queue-rules.lua
--include calls.lua

local function restore(message, entry)
  local isReleased = message.isReleased or message.isReleasing
  local tag = isReleased and message.tag .. RELEASED or message.tag
  if redis.call('HEXISTS', inFlight, tag) == 1 then return true end
  local state = readState(message)
  local wasUnreleased = isReleased and redis.call('HEXISTS', inFlight, message.tag) == 1
  -- Redis has a separate key for each message, which names its holder (`state`). A data loss would have removed that
  -- key too. So if the key still names this worker, the operator removed the entry on purpose, to requeue it. If the
  -- key says that this worker has finished with the message, that counts only with `canStop`: Celery workers reuse
  -- tags, so the key may be left from an earlier delivery.
  local isReturned = isOwn(state, message) and (state.isHeld or request.canStop)
  local isOthers = requeueSourceOf(state)
  if not (wasUnreleased or message.isReleasing) and (isReturned or (isOthers and request.canStop)) then return false end
  redis.call('HSET', inFlight, tag, entry)
  redis.call('ZADD', index, now(), tag)
  if wasUnreleased then
    redis.call('HDEL', inFlight, message.tag)
    redis.call('ZREM', index, message.tag)
    return true
  end
  recordStarts(prefix .. 'arp:traffic', message.queue, serverTime(), inFlight, {message.tag})
  if not isOthers then recordHeld(message) end
  return true
end

allowBoundedWrites(inFlight)
local replies = {}
for at, message in ipairs(request.messages) do replies[at] = restore(message, ARGV[at + 2]) end
return cjson.encode(replies)
