-- Enters messages of running tasks that the book lacks, because Redis has lost data. `calls.lua` has the keys and
-- `worker`; the texts are the book's entries.
--
--   request.canStop     the worker stops a task that another one has begun. Otherwise both are recorded
--   message.queue
--   message.isLined     see `take.lua`
--   message.isReleased  RabbitMQ no longer has it, which its tag in the book is to say
--   message.isReleasing the same, and only from now on: it is entered whatever has happened to it
--
-- Returns a JSON list that says for each message whether it is in the book. If not, the operator has returned it, or
-- another worker runs it.

--include ../../queue-rules.lua
--include calls.lua

local function keep(message, entry)
  local isReleased = message.isReleased or message.isReleasing
  local tag = isReleased and message.tag .. RELEASED or message.tag
  if redis.call('HEXISTS', book, tag) == 1 then return true end
  local state = stateIn(redis.call('GET', keyOf(message)))
  local wasUnreleased = isReleased and redis.call('HDEL', book, message.tag) == 1
  if wasUnreleased then redis.call('ZREM', index, message.tag) end
  -- A loss of data would have taken the key of the call as well. Tags of some books repeat, so an end may be an old one.
  local isReturned = isOwn(state, message) and (state.isHeld or request.canStop)
  local isOthers = keeperOf(state) or older.verdictOf(message)
  if not (wasUnreleased or message.isReleasing) and (isReturned or (isOthers and request.canStop)) then return false end
  redis.call('HSET', book, tag, entry)
  redis.call('ZADD', index, now(), tag)
  if wasUnreleased then return true end
  noteStarts(prefix .. 'arp:traffic', message.queue, serverTime(), book, {message.tag})
  if not isOthers then noteHeld(message) end
  return true
end

allowBoundedWrites(book)
local answers = {}
for at, message in ipairs(request.messages) do answers[at] = keep(message, ARGV[at + 2]) end
return cjson.encode(answers)
