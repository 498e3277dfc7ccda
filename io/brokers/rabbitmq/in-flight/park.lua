-- Moves messages that RabbitMQ has delivered into the lines of their queue (`keyed-queues/open-key-queues.lua`). The operator
-- calls it, and workers do while the operator does not. `calls.lua` has `worker`; no book is needed. The texts are the
-- messages as they would be on Redis.
--
--   request.queue
--   request.maxPriority   optional: the highest priority that the queue tells apart. The TaskQueue's comes first
--   request.aloneMs       optional: for so long others are to leave the queue to the caller, so that the order stays. 0 ends that
--   request.parker        with it, the name of a worker. Without one the caller is the operator, to which workers give way
--   request.exceeds       optional: park them also beyond `maxParked`, because they cannot go back
--   request.acknowledged  optional: calls that were parked, and whose acknowledgement is sent
--   request.doubted       optional: such calls of which RabbitMQ may not have heard, because the connection broke
--   request.messages      in their order, each with `call`, `id` and `priority`, and what `claim.lua` names for copies
--
-- Returns a JSON object.
--   answers    if there are messages: for each message an object as in `claim.lua`, or with one of these verdicts
--     Parked   Redis has it. Acknowledge it, and name it in a later request
--     Shut     Redis takes no new work, or `maxParked` is reached
--     NoRule   the queue has no rules by key any more
--   room       how many bytes may still be parked. Absent without rules by key
--   listens    whether a worker that asks should take messages of this queue from RabbitMQ now

--include ../../keyed-queues/open-key-queues.lua
--include calls.lua
--include copies.lua

-- How long the marker of a parked call is retained: while RabbitMQ may still have a copy, and after the
-- acknowledgement.
local DOUBTED_SECONDS, ACKNOWLEDGED_SECONDS = '86400', '10'
-- Maximum number of parked messages with the same id with which a possible copy is compared.
local MAX_COMPARED_ENTRIES = 8
-- A full Redis parks so much of a queue at a time, so that its tasks go on like those of a queue without rules by key.
local MAX_BYTES_WHEN_FULL = 256 * 1024
local SHUT = {verdict = 'Shut', againMs = 250}

local queue = request.queue
local rule = redis.call('HGET', prefix .. 'RULES_KEY', queue)
local function parkedMarkerOf(name) return prefix .. 'PARKED_KEY' .. name end

-- A full Redis refuses this write, which changes nothing. It must come first, since Redis refuses no write after a
-- removal in the same script.
local isRefused = type(redis.pcall('SET', parkedMarkerOf(''), '', 'XX')) == 'table'
local isShut = isRefused and not (isRedisFull(parkedMarkerOf('')) and useReserve(parkedMarkerOf(''), ADMISSION_SHARE))
for _, name in ipairs(request.acknowledged or {}) do redis.call('EXPIRE', parkedMarkerOf(name), ACKNOWLEDGED_SECONDS) end
for _, name in ipairs(request.doubted or {}) do redis.pcall('SET', parkedMarkerOf(name), '', 'EX', DOUBTED_SECONDS) end

local lines = openLines(prefix, queue, rule, serverTime())
local parker, caller = redis.call('GET', lines.parkerKey), request.parker or ''
if request.aloneMs == 0 and parker == caller then redis.call('DEL', lines.parkerKey) end
if not hasKeyRules(rule) then
  local answers = {}
  for at in ipairs(request.messages) do answers[at] = {verdict = 'NoRule'} end
  return cjson.encode({answers = answers[1] and answers, listens = true})
end
local isAlone = not parker or (request.aloneMs or request.parker) and (parker == caller or caller == '') or false
if isAlone and (request.aloneMs or 0) > 0 then redis.pcall('SET', lines.parkerKey, caller, 'PX', request.aloneMs) end
redis.pcall('ZADD', prefix .. 'PARKED_QUEUES_KEY', serverTime()[1], queue)

local function endingOf(rank) return rank > 0 and '\6\22' .. math.min(rank, 9) or '' end
local endings = {}
for rank = 0, 9 do endings[rank + 1] = endingOf(rank) end
lines.tend(endings)
if request.maxPriority and not isShut then lines.state.maxPriority = request.maxPriority end
local wish = cjson.decode(redis.call('HGET', prefix .. 'QUEUE_DECLARATIONS_KEY', queue) or '{}')
local maxPriority = wish.maxPriority or tonumber((wish.arguments or {})['x-max-priority']) or lines.state.maxPriority

local function isParkedAs(entry, message, text)
  if entry.attempt ~= string.match(message.call, '^(.*)#') then return false end
  local isRead, isSame = pcall(function()
    local one, other = cjson.decode(entry.text), cjson.decode(text)
    return one.body == other.body and one.headers.task == other.headers.task and one.headers.eta == other.headers.eta
  end)
  return isRead and isSame
end

-- A publisher that repeats a message marks it as redelivered, and may do so long after the first one was acknowledged.
local function isAlreadyParked(message, text)
  for _, mark in ipairs(lines.marksOf(message.id, MAX_COMPARED_ENTRIES)) do
    if isParkedAs(lines.entryOf(mark), message, text) then return true end
  end
end

local function refusalOf(message, text)
  if isSecondSending(message) then return {verdict = 'Ended'} end
  if not message.isAgain then
    local copies = copiesOf(message)
    return copies > (message.knownCopies or 0) and {verdict = 'Unsure', copies = copies} or nil
  end
  if redis.call('EXISTS', parkedMarkerOf(message.call)) == 1 or isAlreadyParked(message, text) then return {verdict = 'Copy'} end
  local state = stateIn(redis.call('GET', keyOf(message)))
  return refusalOfCopy(message, state, keeperOf(state))
end

local function park(message, text)
  local rank, bytes = maxPriority - math.max(0, math.min(message.priority or 0, maxPriority)), lines.state.bytes
  if lines.hasWorkLeft then
    -- Older messages are still in the lists, and must be parked first.
    redis.call('LPUSH', prefix .. queue .. endingOf(rank), text)
  else
    lines.admit(text, {ending = endingOf(rank), rank = rank, isRabbit = true})
    -- The message went to the schedule, which detects copies itself. When it is due it is delivered again, and must not
    -- count as a copy then.
    if lines.state.bytes == bytes then return end
  end
  redis.call('SET', parkedMarkerOf(message.call), '', 'EX', DOUBTED_SECONDS)
  if message.isAgain then noteCopyBegun(message) end
end

local answers, hasParked = {}, false
for at, message in ipairs(request.messages) do
  -- Older Celery workers identify a message by this tag.
  message.tag, message.queue = string.match(message.call, '^(.*)#'), queue
  answers[at] = (isShut or not (request.exceeds or lines.hasRoom())) and SHUT or refusalOf(message, ARGV[at + 2])
  if not answers[at] then
    park(message, ARGV[at + 2])
    answers[at], hasParked = {verdict = 'Parked'}, true
  end
end
if hasParked then ring(prefix .. 'WAKE_LIST_KEY' .. queue) end
local room = (isShut or lines.hasWorkLeft) and 0 or lines.room()
if isRefused then room = math.min(room, math.max(0, MAX_BYTES_WHEN_FULL - lines.state.bytes)) end
local reading = {answers = answers[1] and answers, room = room, listens = room > 0 and isAlone}
lines.close()
return cjson.encode(reading)
