-- Claims messages for a worker: moves them from their queues' lists into the worker's in-flight record, the hash of its
-- unacknowledged messages. The move is atomic, so no crash can lose a message. TypeScript workers call this script
-- through `redis-claims.ts`, and Celery workers through `on_redis/fetcher.py`.
--
-- KEYS: the in-flight record, a hash of `[message, "", queue]` by tag as kombu writes it; and its index, the tags by
-- time.
-- ARGV: two JSON objects, `worker` and `request`.
-- - worker.tagHead: the prefix of the worker's delivery tags. The queue, `:` and a number follow.
-- - worker.lists: the key prefix of lists. The queue and a priority step follow.
-- - worker.marks, .rest, .deaths, .rules, .void: the keys of the withdrawn task ids, the pod's cordon (its order to
--   take no more tasks), the worker deaths under investigation, the queues' limits, and abandoned requests
--   (`list-tags.lua`).
-- - worker.bells: optional. The key prefix of wake-up lists, for a worker that blocks on them while it is idle.
-- - worker.enlisting: optional. The arguments of the HSETNX that registers a Celery worker's in-flight record.
-- - worker.takesTurns: optional. Claim round-robin, one message of each queue, as kombu does. Otherwise the first queue
--   is emptied first.
-- - worker.mostBytes: optional. No further message is claimed once the reply has this size.
-- - worker.parks: optional. RabbitMQ is the broker, so the reply says from which queues to consume there (`parking`).
-- - worker.wantsKeys: optional. The reply includes the `perKey` key of each message (`keys`).
-- - request.queues: the names of the queues, in the order in which they are served.
-- - request.steps: the suffixes of a queue's lists, the most urgent first.
-- - request.first: the number in the tag of the first claimed message.
-- - request.most: the maximum number of messages.
-- - request.atWork: how many tasks the worker already has.
-- - request.nowMs: optional. The time by the worker's clock, by which messages expire.
-- - request.ended: optional. Tags to remove from the in-flight record first, because their tasks have ended.
-- - request.defaultStep: optional. The suffix of the list that is always in use. With it, the reply says how to wait.
-- - request.isAhead: optional. The worker has no free slot, so it must not take the place of an idle one.
-- - request.wasIdle: optional. The previous reply had `isIdle`.
-- - request.parent: optional. The id of a task that the worker runs, if this call has waited behind a `BLMOVE` on the
--   default list of its only queue. Unless that task has sent the list's next message, the reply is `againMs: 0`.
--
-- Returns a JSON object, and then for each message the number of its list (step * queues + queue, all from 0) and its
-- text. The object omits empty fields. `at` is the index of a message in the reply, from 0.
-- - rests: the pod is cordoned, so nothing is claimed.
-- - keepsEnded: Redis has refused to remove the tags of `request.ended`.
-- - hasMore: more messages can be claimed immediately.
-- - leavesSome: there are suspects (tasks that may have killed a worker) that this worker may not claim now.
-- - makesRoom: the worker must claim nothing else until it runs few enough tasks to take a suspect.
-- - suspects: `[{at, death, atOnce}]`. `atOnce` is the maximum concurrency while that suspect runs.
-- - withdrawn: `[at]` of the messages whose task was revoked or cancelled.
-- - limited: `[{queue, count, againMs, hasMessages}]`: how many tasks may still start, and if none, when to poll again.
-- - throttles: the names of the queues that have `throttle`.
-- - weights: `[{queue, weight}]`.
-- - lined: `[at]` of the messages that come from the per-key queues of a queue with `perKey` or `unique`.
-- - keys: for each of those its key, or false if it is a duplicate or will be discarded.
-- - parking: `[{queue, listens}]` for each keyed queue: whether to consume it from RabbitMQ, for `park.lua`.
-- - isIdle: the worker got nothing although it may claim. It is now a watcher or on standby (`idle-workers.lua`).
-- - watchers: with `isIdle`, the key of the set of watchers, which a worker leaves when it stops.
-- - standby: the key of the list from which to pop, instead of blocking on the lists of the queues.
-- - inUse: the names of further lists in use. Complete only with `isIdle`.
-- - againMs: with a keyed queue, poll again after this time or when a task has ended, even if no list gets a message.

--include ../../keyed-queues/open-key-queues.lua
--include ../../queue-rules.lua
--include ../../revokes/discards.lua

local inFlight, index = KEYS[1], KEYS[2]
local worker, request = cjson.decode(ARGV[1]), cjson.decode(ARGV[2])
local first, maxMessages, runningCount = request.first, request.most, request.atWork
local reply, facts, taken, bytes = {''}, {}, 0, 0
-- How many tasks the worker may run concurrently, given the suspects that it claims.
local capacity = math.huge

local function addFact(name, fact)
  facts[name] = facts[name] or {}
  table.insert(facts[name], fact)
end

-- Usually none of these keys exists, or only one. They are checked individually only until all that exist are found.
local revokedKey = worker.lists .. 'REVOKED_KEY'
local unfound = redis.call('EXISTS', worker.rules, revokedKey, worker.marks, worker.deaths, worker.rest, worker.void)
local function has(key)
  local exists = unfound > 0 and redis.call('EXISTS', key) == 1
  if exists then unfound = unfound - 1 end
  return exists
end
local hasRules = has(worker.rules)
local revokes = {prefix = worker.lists, hasRevokes = has(revokedKey), hasMarks = has(worker.marks)}
local mayBeRevoked, hasDeaths = revokes.hasRevokes or revokes.hasMarks, has(worker.deaths)
if has(worker.rest) then maxMessages, facts.rests = 0, true end
-- The worker has abandoned this request, and nobody would read the reply (`list-tags.lua`).
if unfound > 0 and first < tonumber(redis.call('GET', worker.void) or '0') then return {'{}'} end

-- `pcall`, so that a server that refuses writes can still report that nothing waits.
for _, tag in ipairs(request.ended or {}) do
  if type(redis.pcall('HDEL', inFlight, tag)) == 'table' then facts.keepsEnded = true else redis.call('ZREM', index, tag) end
end

-- A worker may have frozen or lost its network while its claim waited. A message from its own task shows that it has
-- not. A retry is left to all workers, because it may fare better with another.
if request.parent then
  local front = redis.pcall('LINDEX', worker.lists .. request.queues[1] .. request.defaultStep, -1)
  local function header(name)
    local _, last = string.find(type(front) == 'string' and front or '', '"' .. name .. '":', 1, true)
    return last and string.match(front, '^%s*"?([^",}]*)', last + 1)
  end
  if header('parent_id') ~= request.parent or header('retries') ~= '0' then
    facts.againMs = 0
    return {cjson.encode(facts)}
  end
end

-- The lists that have messages, by priority step. A key of another type counts as empty.
local queues, listsByStep, isAnyFilled = {}, {}, false
local function checkList(queue, s, key)
  local length = redis.pcall('LLEN', key)
  if length ~= 0 and type(length) == 'number' then
    listsByStep[s] = listsByStep[s] or {}
    table.insert(listsByStep[s], {key = key, queue = queue, left = length, number = (s - 1) * #request.queues + queue.number})
    queue.waiting, isAnyFilled = queue.waiting + length, true
  end
  return length ~= 0
end
-- An idle worker with several queues learns from one command that all their lists are empty.
local function areListsEmpty()
  local keys = {}
  for _, name in ipairs(request.queues) do
    for _, step in ipairs(request.steps) do keys[#keys + 1] = worker.lists .. name .. step end
  end
  return #keys <= 1000 and redis.pcall('EXISTS', unpack(keys)) == 0
end
local isIdle = #request.queues > 1 and runningCount == 0 and #(request.ended or {}) == 0 and areListsEmpty()
local function scanLists(queue)
  local name, keys = queue.name, {}
  checkList(queue, 1, worker.lists .. name .. request.steps[1])
  -- Behind a backlog, only a suspect could be reached in a less urgent list.
  if #request.steps > 1 and (queue.waiting <= maxMessages or hasDeaths) then
    for s = 2, #request.steps do keys[s - 1] = worker.lists .. name .. request.steps[s] end
    local unseen = redis.call('EXISTS', unpack(keys))
    for at = 1, unseen > 0 and #keys or 0 do
      if unseen > 0 and checkList(queue, at + 1, keys[at]) then unseen = unseen - 1 end
    end
  end
end
local time = hasRules and redis.call('TIME')
-- Adds a queue's per-key queues in place of all its lists, at the priority step of their next message. Returns whether
-- that step comes after `step`.
local function addKeyQueuesAsList(queue, step)
  local keyQueues = queue.keyQueues
  local rank, s = keyQueues.nextRank(), 1
  if not rank then return end
  while s < #request.steps and tonumber(string.match(request.steps[s + 1], '%d$') or 0) <= rank do s = s + 1 end
  if s <= step then return end
  listsByStep[s], isAnyFilled = listsByStep[s] or {}, true
  local number = (s - 1) * #request.queues + queue.number
  table.insert(listsByStep[s], {key = keyQueues.base, keyQueues = keyQueues, queue = queue, left = math.huge, number = number, step = s})
  return true
end
-- With the separator `:`, the queues `a` and `a:3` share a list.
local function mayShareLists()
  local names = table.concat(request.queues, '\n') .. '\n'
  for _, step in ipairs(request.steps) do
    if step ~= '' and string.find(names, step .. '\n', 1, true) then return true end
  end
end
local function scanKeyQueues(queue)
  queue.keyQueues = openKeyQueues(worker.lists, queue.name, queue.rule, time)
  queue.keyQueues.maintain(request.steps, inFlight .. '\n' .. worker.tagHead, not (hasDeaths or mayShareLists()))
  addKeyQueuesAsList(queue, 0)
end
for q, name in ipairs(request.queues) do
  local queue = {name = name, number = q - 1, waiting = 0, tags = {}, uncounted = 0}
  queues[q], queue.rule = queue, hasRules and redis.call('HGET', worker.rules, name)
  if hasKeyRules(queue.rule) then scanKeyQueues(queue) elseif not isIdle then scanLists(queue) end
  queue.hasRate = queue.rule and (string.find(queue.rule, '^%d+ %d+ [1-9]') or hasThrottle(queue.rule) or queue.keyQueues and queue.keyQueues.hasRate)
end
time = time or (isAnyFilled and redis.call('TIME'))
revokes.nowMs = mayBeRevoked and time and time[1] * 1000 + time[2] / 1000
-- If the in-flight record has another type, the script fails here, before it has claimed anything.
if isAnyFilled then redis.call('HLEN', inFlight) end

local function freeSlots()
  if worker.mostBytes and bytes >= worker.mostBytes then return 0 end
  return math.min(maxMessages - taken, capacity - runningCount - taken)
end

local function startsLeft(queue)
  queue.starts = queue.starts or (queue.rule and startsOf(worker.rules, queue.name, time) or math.huge)
  return queue.starts - #queue.tags
end

-- How many more messages may come from this list.
local function wanted(list) return math.min(list.left, freeSlots(), startsLeft(list.queue)) end

local entries = {}
local function recordInFlight()
  if #entries == 0 then return end
  redis.call('HSET', inFlight, unpack(entries))
  -- Redis searches a small sorted set from its start, so the latest tag is inserted first. Scores are whole seconds,
  -- because Redis would parse every fractional score of such a set for each member that it adds.
  local scores, count = {}, #entries
  for at = 1, count, 2 do scores[at], scores[at + 1] = time[1], entries[count - at] end
  redis.call('ZADD', index, unpack(scores))
  entries = {}
end

local byte, format = string.byte, string.format
local function isObject(text)
  if byte(text, 1) == 123 and byte(text, -1) == 125 then return true end
  return string.find(text, '^%s*{') and string.find(text, '}%s*$', -100)
end

-- Returns `Revoked` or `Expired` if the worker will discard the message. Checking for an expiry is worthwhile only
-- under a rate limit or a throttle.
local function discardReason(queue, text)
  if not (mayBeRevoked or queue.hasRate) then return end
  if queue.checkedText ~= text then
    queue.checkedText = text
    queue.reason = mayBeRevoked and isRevokedMessage(revokes, text, queue.name) and 'Revoked'
      or queue.hasRate and hasExpired(text, request.nowMs) and 'Expired'
  end
  return queue.reason
end

-- A message that will be discarded need not wait until the limits of its queue allow a task, unless the queue is
-- paused.
local function mayDiscardNext(list)
  local queue = list.queue
  if not (mayBeRevoked or queue.hasRate) or list.left <= 0 or freeSlots() <= 0 then return false end
  -- The text of the rules (`encodeTrafficRules`) starts with 1 if the queue is paused. A queue without rules has no
  -- limit to bypass.
  if not queue.rule or string.sub(queue.rule, 1, 1) == '1' then return false end
  return discardReason(queue, redis.call('LINDEX', list.key, -1) or '')
end

local function nextTag(queue)
  if not queue.tagHead then queue.tagHead, queue.entryEnd = worker.tagHead .. queue.name, ', "", ' .. cjson.encode(queue.name) .. ']' end
  return queue.tagHead .. format(':%d', first + taken)
end

-- A duplicate, or a message that will be discarded, runs no task, so it does not count toward the limits of its queue.
local function take(list, text, tag, isMerged)
  local queue, at = list.queue, #entries
  -- The in-flight record always contains JSON, even for a text that is not a message.
  entries[at + 1], entries[at + 2] = tag, '[' .. (isObject(text) and text or cjson.encode(text)) .. queue.entryEnd
  local reason = discardReason(queue, text)
  if isMerged or reason then queue.uncounted = queue.uncounted + 1 else queue.tags[#queue.tags + 1] = tag end
  if reason == 'Revoked' then
    addFact('withdrawn', taken)
    recordDiscard(revokes, text, queue.name)
  end
  reply[taken * 2 + 2], reply[taken * 2 + 3] = list.number, text
  taken, bytes = taken + 1, bytes + #text
  -- Lua can pass only a few thousand arguments in one call.
  if at >= 998 then recordInFlight() end
end

--include suspects.lua

-- Each duplicate carries a copy of a result, which may be large.
local MAX_DUPLICATE_BYTES = 4 * 1024 * 1024

local function takeFromKeyQueues(list, quota)
  local before = taken
  local function mayRunHere(text) return not hasDeaths or mayRun(list, text) end
  if mayBeRevoked or list.queue.hasRate then list.keyQueues.isDiscarded = function(text) return discardReason(list.queue, text) end end
  while not list.isClosed and taken - before < quota and freeSlots() > 0 do
    local tag = nextTag(list.queue)
    local text, key = list.keyQueues.take(inFlight, tag, startsLeft(list.queue) > 0, mayRunHere)
    if not text then break end
    addFact('lined', taken)
    if worker.wantsKeys then addFact('keys', key or false) end
    take(list, text, tag, not key)
    -- Other queues may have something more urgent than the next message here.
    if #queues > 1 and freeSlots() > 0 and addKeyQueuesAsList(list.queue, list.step) then list.isClosed = true end
    if not key and bytes > MAX_DUPLICATE_BYTES then list.isClosed = true end
  end
  return taken - before
end

-- Claims up to `quota` messages from a list, and returns how many.
local function takeFrom(list, quota)
  if list.keyQueues then return takeFromKeyQueues(list, quota) end
  local before = taken
  while not list.isClosed do
    local count = math.min(wanted(list), quota - (taken - before), worker.mostBytes and 1 or math.huge)
    if count <= 0 and taken - before < quota and mayDiscardNext(list) then count = 1 end
    if count <= 0 then break end
    -- There may be fewer: with the separator `:`, the queues `a` and `a:3` share a list.
    local front, takenBefore = -1 - (list.skipped and #list.skipped or 0), taken
    local texts = mayRefuseMidway and redis.call('LRANGE', list.key, front, front) or redis.call('RPOP', list.key, count) or {}
    if mayRefuseMidway then count = 1 end
    list.left = #texts < count and 0 or list.left - count
    for at = 1, #texts do
      if not hasDeaths or mayRun(list, texts[at]) then take(list, texts[at], nextTag(list.queue)) end
    end
    if mayRefuseMidway and taken > takenBefore then
      recordInFlight()
      redis.call('LREM', list.key, -1, texts[1])
    end
  end
  return taken - before
end

local function eachList(visit)
  for s = 1, #request.steps do
    for _, list in ipairs(listsByStep[s] or {}) do visit(list) end
  end
end

if isAnyFilled then
  requireMemory(inFlight)
  if hasDeaths then eachList(function(list) if maxMessages > 0 then takeSuspectsFirst(list, takeFrom) end end) end
  for s = 1, #request.steps do
    local lists = listsByStep[s]
    local quota = lists and worker.takesTurns and #lists > 1 and 1 or math.huge
    while lists and taken < maxMessages do
      local count = 0
      for _, list in ipairs(lists) do count = count + takeFrom(list, quota) end
      if count == 0 or quota > 1 then break end
    end
  end
  if hasDeaths then eachList(requeueSkipped) end
  recordInFlight()
end
-- Register the unacked set again, since the operator deletes the empty set of a worker that has not reported.
if taken > 0 and worker.enlisting then redis.call('HSETNX', unpack(worker.enlisting)) end

for _, queue in ipairs(queues) do
  local takenCount = #queue.tags + queue.uncounted
  local hasMessages, isOpen, hasMerged, rule, keyQueues = queue.waiting > takenCount, true, false, queue.rule, queue.keyQueues
  if takenCount > 0 then countTaken(worker.rules, queue.name, takenCount) end
  if keyQueues then
    keyQueues.finish()
    hasMessages, hasMerged = keyQueues.hasReadyKeys(), keyQueues.hasMerged()
    facts.againMs = math.min(facts.againMs or math.huge, keyQueues.againMs())
    if worker.parks then addFact('parking', {queue = queue.name, listens = keyQueues.needsParker()}) end
    keyQueues.close()
  end
  if rule then
    recordStarts(worker.rules, queue.name, time, inFlight, queue.tags)
    local count, againMs = startsOf(worker.rules, queue.name, time)
    local weight = tonumber(string.match(rule, '^%d+ %d+ %d+ (%d+)'))
    if count < math.huge then addFact('limited', {queue = queue.name, count = count, againMs = againMs, hasMessages = hasMessages}) end
    if hasThrottle(rule) then addFact('throttles', queue.name) end
    if weight then addFact('weights', {queue = queue.name, weight = weight}) end
    isOpen = count > 0 or (not keyQueues and queue.uncounted > 0)
  end
  local hasMore = (hasMessages and isOpen) or hasMerged
  if hasMore and taken > 0 then facts.hasMore = true end
  -- The wake-up list has woken this worker. If messages remain, wake the next one.
  if worker.bells then
    redis.call('DEL', worker.bells .. queue.name)
    if hasMore then wakeWorker(worker.bells .. queue.name) end
  end
end
if request.defaultStep and not request.isAhead then
--include idle-workers.lua
end
reply[1] = cjson.encode(facts)
return reply
