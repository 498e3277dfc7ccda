-- The schedule, where messages wait in Redis for their countdown or eta. Its operations store, release, revoke, find
-- and count them. The operator and the workers of both runtimes call it. `schedule-functions.lua` describes the keys.
--
-- The caller passes a string `copy` with each message. Two messages with the same task id and the same `copy` count as
-- one. A due message normally returns to the front of its Redis list. With RabbitMQ it has no list: `release` lends it
-- to the caller, which publishes it and then calls `confirm`. All times are those of the Redis server.
--
-- ARGV: the key prefix, the name of an operation, and its arguments. Each operation describes its arguments and reply.

-- Fast path: the operator and every worker poll the schedule, and it is usually empty. That takes only one command.
do
  local queues, off = ARGV[1] .. 'SCHEDULE_QUEUES_KEY', ARGV[1] .. 'SCHEDULE_OFF_KEY'
  if ARGV[2] == 'release' and redis.call('EXISTS', queues) == 0 then return {-1, '', {}} end
  if ARGV[2] == 'count' and redis.call('EXISTS', queues, off, ARGV[1] .. 'SCHEDULE_KEY' .. 'held') == 0 then return {-1, {}, {}, {}} end
end

--include ../../redis/bounded-writes.lua
--include ../revokes/mark-revoked.lua
--include ../revokes/revoke-parked.lua
--include ../revokes/discards.lua
local prefix = ARGV[1]
--include schedule-functions.lua
--include due-position.lua
--include ../throttling/pace.lua
--include ../rabbitmq/held-etas.lua

-- One call stops after about this many bytes.
local BATCH_BYTES = 2 * 1024 * 1024
-- How soon a message that its queue refused is due again.
local REFUSED_RETRY_MS = 1000
-- All workers handle one request of a client within this time. A lock of this length lets only one of them do the work.
local REQUEST_LOCK_MS = 1000

local operations = {}

local function queuesWithHeld() return redis.call('ZRANGEBYSCORE', heldEtas.queuesKey, now, '+inf') end

-- This removal must come before any other write, because a full Redis lets a script continue once it has written.
local function removeOldRevokes() redis.call('ZREMRANGEBYSCORE', revoked, '-inf', roundedUp(now - MAX_REVOKE_AGE_MS)) end

-- A message that leaves the schedule may be older than the cutoff of its queue, so a revoke of its headers becomes a
-- mark.
local function markIfRevoked(queue, text, cutoffMs)
  local id = hasRevokedHeader({prefix = prefix, nowMs = now, cutoffMs = cutoffMs or 0}, text, queue) and taskIdIn(text)
  if id then markRevoked(prefix, id, time, queue) end
end

local function limitRevokes()
  -- Celery's workers remember the same number of revoked ids.
  local MAX_REVOKED = 50000
  redis.call('ZREMRANGEBYRANK', revoked, 0, -MAX_REVOKED - 1)
  redis.call('PEXPIRE', revoked, MAX_REVOKE_AGE_MS)
end

-- Moves messages from a worker into the schedule. Arguments: the worker's in-flight record and its index, then for each
-- message its queue, list, id, copy, tag (empty if it is not in the record), 1 if RabbitMQ no longer has it,
-- milliseconds until it is due, and text. Returns a `StoreVerdict` for each.
function operations.store()
  local inFlight, index, verdicts = ARGV[3], ARGV[4], {}
  local revokes = {prefix = prefix, nowMs = now, hasRevokes = true, hasMarks = true}
  for i = 5, #ARGV, 8 do
    local queue, list, id, copy, tag, isOnlyHere, delayMs, text = unpack(ARGV, i, i + 7)
    local verdict = isRevokedMessage(revokes, text, queue, id) and 'Revoked' or isOff(queue) and 'Off' or 'Stored'
    local mayHold = list == '' and verdict ~= 'Revoked' and not isKeyed(queue)
    if mayHold and (verdict == 'Off' or not heldEtas.isTrusted(queue)) then
      -- A message that only Redis has is due at once, which publishes it to RabbitMQ.
      if isOnlyHere == '1' then verdict, delayMs = 'Stored', 0 else verdict = 'Hold' end
    end
    verdicts[#verdicts + 1] = verdict
    if verdict == 'Revoked' then recordDiscard(revokes, text, queue) end
    if verdict == 'Stored' or verdict == 'Hold' then
      local wasHeld = tag ~= '' and redis.call('HEXISTS', inFlight, tag) == 1
      if wasHeld then allowBoundedWrites(queues) end
      -- On Redis, a message that has left the in-flight record is already in its queue or in the schedule.
      if verdict == 'Hold' then
        heldEtas.note(queue, id, now, tonumber(delayMs))
      elseif wasHeld or list == '' then
        put(queue, list, cjson.encode(id) .. '\n' .. cjson.encode(copy), delayMs, text)
        if list == '' then heldEtas.removeNotes(queue, id) end
      end
      if wasHeld then
        redis.call('HDEL', inFlight, tag)
        redis.call('ZREM', index, tag)
        refundStart(queue)
        local pace = openPace(prefix .. 'THROTTLED_KEY' .. queue, now)
        if pace then pace.refund() end
      end
    end
  end
  return verdicts
end

-- Renews the note of a held message. Arguments: its queue, its id, the milliseconds until it is due, and 1 if its consumer
-- is about to republish it, or 0 if RabbitMQ has refused that.
function operations.noteHeld() heldEtas.note(ARGV[3], ARGV[4], now, tonumber(ARGV[5]), ARGV[6] == '1') end

-- Pushes due messages to their lists, or leases them to the caller. Arguments: the queues, or none for all. Returns the
-- milliseconds until the next message is due or -1, the receipt for `confirm`, and for each leased message its queue,
-- entry id, text, and 1 if it was leased before.
function operations.release()
  -- A leased message that is not confirmed is due again after this time. RabbitMQ confirms within half of it.
  local LEASE_TIMEOUT_MS = 30000
  local wanted = #ARGV > 2 and {unpack(ARGV, 3)} or redis.call('ZRANGEBYSCORE', queues, '-inf', now, 'LIMIT', 0, 20)
  local remaining, bytes, receipt, leases, first = MESSAGE_BATCH_SIZE, 0, roundedUp(now + LEASE_TIMEOUT_MS), {}, math.huge
  local function move(queue, from, upTo)
    local _, due, leased = keysOf(queue)
    local hasRevokes, closers = redis.call('EXISTS', revoked) == 1, {}
    -- In a queue with key rules (`hasKeyRules`), a due message must not overtake the waiting messages of its key.
    -- Nor while a throttle awaits its trial call, or two calls that are always refused would be the only trials.
    local pace = openPace(prefix .. 'THROTTLED_KEY' .. queue, now)
    local keepsOrder = isKeyed(queue) or pace and pace.awaitsTrial
    for _, entryId in ipairs(redis.call('ZRANGEBYSCORE', from, '-inf', upTo, 'LIMIT', 0, remaining)) do
      if bytes > BATCH_BYTES then break end
      local text, name, list, cutoffMs = read(queue, entryId)
      if text and hasRevokes then markIfRevoked(queue, text, cutoffMs) end
      remaining, bytes = remaining - 1, bytes + #(text or '')
      if list == '' then
        redis.call('ZADD', leased, receipt, entryId)
        redis.call('ZREM', due, entryId)
        leases[#leases + 1] = {queue, entryId, text, from == leased and 1 or 0}
      elseif list and type(redis.pcall('LLEN', list)) ~= 'number' then
        redis.call('ZADD', leased, roundedUp(now + REFUSED_RETRY_MS), entryId)
        redis.call('ZREM', due, entryId)
      else
        if list and not keepsOrder then closers[list] = closers[list] or openDuePosition(list, base .. 'last:' .. list) end
        if list then redis.call('LPUSH', list, text) end
        remove(queue, entryId, name)
      end
    end
    for _, close in pairs(closers) do close() end
  end
  for _, queue in ipairs(wanted) do
    local function firstAt() return tonumber(redis.call('ZSCORE', queues, queue)) or math.huge end
    local at = firstAt()
    if at <= now then
      local _, due, leased = keysOf(queue)
      allowBoundedWrites(queues)
      move(queue, leased, now)
      move(queue, due, isOff(queue) and '+inf' or now)
      updateFirstDue(queue)
      wakeWorker(prefix .. 'WAKE_LIST_KEY' .. queue)
      at = firstAt()
    end
    first = math.min(first, at)
  end
  return {inMs(#ARGV > 2 and first or firstOf(queues)), receipt, leases}
end

-- Ends the leases of `release`. Arguments: the receipt, then for each message its queue, its entry id, and 1 if
-- RabbitMQ has it or 0 if it certainly does not.
function operations.confirm()
  allowBoundedWrites(queues)
  for i = 4, #ARGV, 3 do
    local queue, entryId, isSent = unpack(ARGV, i, i + 2)
    local _, due, leased = keysOf(queue)
    if tonumber(redis.call('ZSCORE', leased, entryId)) == tonumber(ARGV[3]) then
      if isSent == '1' then
        drop(queue, entryId)
      else
        redis.call('ZADD', due, roundedUp(now + REFUSED_RETRY_MS), entryId)
        redis.call('ZREM', leased, entryId)
      end
      updateFirstDue(queue)
    end
  end
end

-- Stores revokes. Their scheduled and parked messages are marked and become due immediately, because only a worker can
-- call errbacks and notify a chord. Arguments: the ids.
function operations.revoke()
  removeOldRevokes()
  -- The operator and every worker receive the same request. If it has many ids, only one of them does the work.
  local request = base .. 'revoking:' .. redis.sha1hex(table.concat(ARGV, '\n', 3))
  if #ARGV > 12 and not redis.call('SET', request, '', 'NX', 'PX', REQUEST_LOCK_MS) then return end
  for _, queue in ipairs(#ARGV > 2 and queuesWithHeld() or {}) do heldEtas.removeNotes(queue, unpack(ARGV, 3)) end
  for i = 3, #ARGV do
    redis.call('ZADD', revoked, roundedUp(now), ARGV[i])
    for _, name in ipairs(named(cjson.encode(ARGV[i]))) do
      local entryId, queue = parseName(name)
      markRevoked(prefix, ARGV[i], time, queue)
      redis.call('ZADD', (select(2, keysOf(queue))), 'XX', 0, entryId)
      updateFirstDue(queue)
    end
  end
  limitRevokes()
  revokeParked(prefix, {unpack(ARGV, 3)}, time)
end

-- Stores revokes of stamps. Argument: that of Celery's `revoke_by_stamped_headers` as JSON, which is either values by
-- the name of the stamp, or a list of `name=value`.
function operations.revokeStamps()
  removeOldRevokes()
  local stamps = cjson.decode(ARGV[3])
  for name, values in pairs(type(stamps) == 'table' and stamps or {}) do
    if type(name) == 'number' then name, values = string.match(tostring(values), '^([^=]*)=([^=]*)') end
    for _, member in ipairs(stampMembers(name, values)) do redis.call('ZADD', revoked, roundedUp(now), member) end
  end
  limitRevokes()
end

-- Stores a request to terminate tasks for draining Celery workers, which receive no broadcast. Argument: its arguments
-- as JSON. The removal comes first, because a full Redis lets a script continue once it has written.
function operations.storeTermination()
  local key, TTL_MS, MAX_REQUESTS = base .. 'terminations', 60000, 10000
  redis.call('ZREMRANGEBYSCORE', key, '-inf', roundedUp(now - TTL_MS))
  redis.call('ZADD', key, roundedUp(now), ARGV[3])
  redis.call('ZREMRANGEBYRANK', key, 0, -MAX_REQUESTS - 1)
  redis.call('PEXPIRE', key, TTL_MS)
end

-- Returns the time, and each of those requests with its time. Argument: the millisecond of the earliest.
function operations.terminations()
  return {now, redis.call('ZRANGEBYSCORE', base .. 'terminations', ARGV[3], '+inf', 'WITHSCORES')}
end

-- Returns the ids that have a scheduled or held message. It searches all queues, because a retry may name another one.
-- Arguments: the ids.
function operations.find()
  local found = {}
  for i = 3, redis.call('EXISTS', names) == 1 and #ARGV or 0 do
    if named(cjson.encode(ARGV[i]))[1] then found[#found + 1] = ARGV[i] end
  end
  for _, queue in ipairs(queuesWithHeld()) do
    for at, lapsesAt in ipairs(redis.call('ZMSCORE', heldEtas.keyOf(queue), unpack(ARGV, 3))) do
      if (tonumber(lapsesAt) or 0) > now then found[#found + 1] = ARGV[at + 2] end
    end
  end
  return found
end

-- Removes messages unless they are leased, and returns the id of each removed one. Arguments: the ids.
function operations.withdraw()
  local found = {}
  for i = 3, redis.call('EXISTS', names) == 1 and #ARGV or 0 do
    for _, name in ipairs(named(cjson.encode(ARGV[i]))) do
      local entryId, queue = parseName(name)
      if redis.call('ZSCORE', (select(2, keysOf(queue))), entryId) then
        remove(queue, entryId, name)
        updateFirstDue(queue)
        found[#found + 1] = ARGV[i]
      end
    end
  end
  return found
end

-- Deletes one batch of a queue's messages, and returns how many. Argument: the queue.
function operations.drop()
  local queue, dropped, bytes = ARGV[3], 0, 0
  local entries, due, leased = keysOf(queue)
  local from = redis.call('EXISTS', due) == 1 and due or leased
  for _, entryId in ipairs(redis.call('ZRANGE', from, 0, MESSAGE_BATCH_SIZE - 1)) do
    if bytes > BATCH_BYTES then break end
    bytes = bytes + redis.call('HSTRLEN', entries, entryId)
    dropped = dropped + drop(queue, entryId)
  end
  updateFirstDue(queue)
  return dropped
end

-- Enables or disables the schedule of a queue. Arguments: the queue, and 1 to enable or 0 to disable.
function operations.turn()
  allowBoundedWrites(off)
  redis.call(ARGV[4] == '1' and 'SREM' or 'SADD', off, ARGV[3])
  redis.call('EXPIRE', off, ORPHANED_SECONDS)
  updateFirstDue(ARGV[3])
end

-- Records which queues have `etaWaitsIn: Redis`. Arguments: for each queue its name, and 1 or 0.
function operations.trust()
  allowBoundedWrites(heldEtas.trustedKey)
  for i = 3, #ARGV, 2 do redis.call(ARGV[i + 1] == '1' and 'SADD' or 'SREM', heldEtas.trustedKey, ARGV[i]) end
  redis.call('EXPIRE', heldEtas.trustedKey, ORPHANED_SECONDS)
end

-- Returns the milliseconds until any message is due or -1, `[queue, count]` for the queues that have messages, the
-- queues whose schedule is disabled, and `[queue, held, republished]` for those whose consumers hold messages. Arguments:
-- the queues.
function operations.count()
  local counts, disabled = {}, {}
  for i = 3, #ARGV do
    local count = redis.call('HLEN', (keysOf(ARGV[i])))
    if count > 0 then counts[#counts + 1] = {ARGV[i], count} end
    if isOff(ARGV[i]) then disabled[#disabled + 1] = ARGV[i] end
  end
  local held = {}
  local function countNotes(key) return redis.call('ZCOUNT', key, now, '+inf') end
  for at, queue in ipairs(queuesWithHeld()) do
    held[at] = {queue, countNotes(heldEtas.keyOf(queue)), countNotes(heldEtas.republishedKeyOf(queue))}
  end
  return {inMs(firstOf(queues)), counts, disabled, held}
end

-- Returns `[entry id, text]` for one page of a queue's messages. Arguments: the queue, how many messages to skip, and
-- the maximum number of messages.
function operations.read()
  local queue, found, bytes = ARGV[3], {}, 0
  local last = ARGV[4] + math.min(ARGV[5], MESSAGE_BATCH_SIZE) - 1
  for _, entryId in ipairs(redis.call('ZRANGE', (select(2, keysOf(queue))), ARGV[4], last)) do
    if bytes > BATCH_BYTES then break end
    local text = read(queue, entryId) or ''
    found[#found + 1], bytes = {entryId, text}, bytes + #text
  end
  return found
end

-- Finds the next messages that expire. Returns the time, their due times, and how long after those they expire.
-- Arguments: the queue, and how many milliseconds to look ahead.
function operations.expiring()
  local MAX_MESSAGES, MAX_BYTES = 100, 256 * 1024
  local queue, dueAtMs, afterMs, bytes = ARGV[3], {}, {}, 0
  local _, due = keysOf(queue)
  local found = redis.call('ZRANGEBYSCORE', due, now, now + ARGV[4], 'WITHSCORES', 'LIMIT', 0, MAX_MESSAGES)
  for i = 1, #found, 2 do
    if bytes > MAX_BYTES then break end
    local text = read(queue, found[i]) or ''
    local function timeOf(name) return isoTimeMs(findValue(text, name, '^%s*"([^"]*)"') or '') end
    local atMs, expiresMs = tonumber(found[i + 1]), timeOf('"expires":')
    -- The eta is by the same clock as `expires`.
    local leftMs = expiresMs and expiresMs - (timeOf('"eta":') or atMs) or 0
    if leftMs > 0 then dueAtMs[#dueAtMs + 1], afterMs[#afterMs + 1] = atMs, leftMs end
    bytes = bytes + #text
  end
  return {now, dueAtMs, afterMs}
end

-- Returns the first messages of a worker's queues, for `celery inspect scheduled`. A short lock lets only one worker
-- report each queue. Arguments: the worker's nodename, then its queues.
function operations.inspect()
  -- Maximum number of messages in one reply.
  local MAX_INSPECTED = 1000
  local texts, bytes = {}, 0
  for i = 4, #ARGV do
    local reporter = base .. 'speaker:' .. ARGV[i]
    local entryIds = redis.call('ZRANGE', (select(2, keysOf(ARGV[i]))), 0, MAX_INSPECTED - 1)
    if entryIds[1] and (redis.call('GET', reporter) or ARGV[3]) == ARGV[3] then
      redis.call('SET', reporter, ARGV[3], 'PX', REQUEST_LOCK_MS)
      for _, entryId in ipairs(entryIds) do
        if #texts == MAX_INSPECTED or bytes > BATCH_BYTES then return texts end
        texts[#texts + 1] = read(ARGV[i], entryId) or ''
        bytes = bytes + #texts[#texts]
      end
    end
  end
  return texts
end

return operations[ARGV[2]]()
