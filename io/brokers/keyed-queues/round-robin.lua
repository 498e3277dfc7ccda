-- Part of `open-key-queues.lua`: serves the keys of a keyed queue round-robin, and enforces the concurrency and rate
-- limit of each key. A running task holds a permit, which counts toward its key's concurrency limit.
--
-- A key with waiting messages has a round-robin entry in one of four sorted sets. An entry may be stale, so whoever
-- takes one checks the key again.
-- - newcomers: keys that had no waiting message before. Scored by the priority rank of the key's first message, then by
--   a sequence number.
-- - turns (`rotation` in the code): keys that have been served or had to wait. Scored like `newcomers`.
-- - full: keys that have `maxInFlight` tasks in flight.
-- - later: keys that wait for their rate limit or throttle. Scored by the millisecond at which the next task may start.
-- Each round serves every key once, newcomers first. A round covers the entries up to the sequence number `roundEnd` of
-- its rank. So a quiet key does not wait for a busy one that was just served, and a stream of new keys cannot starve an
-- old one.
--
-- The state of the limits:
-- - started: a sorted set of the keys that their rate limit still delays, scored by the microsecond of the last start.
-- - running: a hash with the number of permits in use, by key.
-- - places$<worker>: a worker's permits. A hash, delivery tag → the JSON `[key, attempt, call]`. A worker is named by
--   the key of its in-flight record (its hash of unacknowledged messages), a newline, and the prefix of its tags.
-- - workers: a sorted set of the workers that hold permits, scored by the time of their last check.
-- - taken: a hash of the claimed messages, `<id>.<retries>` → score in the per-key queue, start time, worker and tag,
--   separated by newlines. With the score, a requeued message returns to its old position.
-- A permit is in use only while the worker's in-flight record has its tag, so a crash cannot leak one.

-- Uses `store` (`store.lua`) and `encodings` (`key-encodings.lua`). Adds the methods for scripts to `keyQueues`.
local function openRoundRobin(keyQueues, store, encodings)
  local call, format = redis.call, string.format
  local prefix, base, state, now, nowUs = store.prefix, store.base, store.state, store.now, store.nowUs
  local digits, maxInFlight, intervalUs, RANK, NO_KEY = store.digits, store.maxInFlight, store.intervalUs, store.RANK, store.NO_KEY

  -- A worker's own permits are checked whenever it claims. These are the interval for other workers' permits, and the
  -- maximum number of workers that one call checks.
  local PERMIT_CHECK_MS, MAX_CHECKED_WORKERS = 200, 20
  -- Maximum number of outdated start times that one call deletes. Raising the rate outdates those of all keys at once.
  local MAX_PRUNED_STARTS = 5000

  local newcomers, rotation, full, later = base .. 'newcomers', base .. 'turns', base .. 'full', base .. 'later'
  local started, running, taken, workers = base .. 'started', base .. 'running', base .. 'taken', base .. 'workers'
  local function keyQueueOf(key) return base .. 'line$' .. key end
  local function rankOf(score) return math.floor(score / RANK) end

  local function firstIn(set)
    local first = call('ZRANGE', set, '0', '0', 'WITHSCORES')
    return first[1], tonumber(first[2])
  end

  -- Returns the number of a key's permits in use, and whether its other encoding holds one. Both encodings share the
  -- key's permits and rate.
  local function runningOf(key)
    local other = encodings.otherEncodingOf(key)
    local counts = call('HMGET', running, key, other or key)
    return (counts[1] or 0) + (other and counts[2] or 0), other and counts[2]
  end

  local function lastStartOf(key)
    local starts = call('ZMSCORE', started, key, encodings.otherEncodingOf(key) or key)
    return math.max(tonumber(starts[1]) or 0, tonumber(starts[2]) or 0)
  end

  keyQueues.runningOf, keyQueues.lastStartOf = runningOf, lastStartOf

  -- A message joins the waiting messages of the other encoding, so that the order within its key is preserved.
  local function encodingInUse(key)
    local other = encodings.otherEncodingOf(key)
    return other and call('EXISTS', keyQueueOf(other)) == 1 and call('EXISTS', keyQueueOf(key)) == 0 and other or key
  end

  local function freePermitsOf(key)
    if maxInFlight == 0 or key == NO_KEY then return math.huge end
    return maxInFlight - runningOf(key)
  end

  -- As in `nextStart` of `queue-rules.lua`, a high rate allows a short burst, because workers poll only at intervals.
  local burstUs = intervalUs > 0 and (math.max(1, math.floor(CATCH_UP_MS * 1000 / intervalUs)) - 1) * intervalUs or 0
  local function nextStartOf(key)
    if intervalUs == 0 or key == NO_KEY then return 0 end
    return math.max(lastStartOf(key) + intervalUs, nowUs - burstUs)
  end

  -- Returns the pace of a key that an API has refused lately (`pace.lua`), or false.
  local paces = {}
  local function paceOf(key)
    if not store.openPace then return false end
    if paces[key] == nil then paces[key] = store.openPace(prefix .. 'THROTTLED_KEY' .. store.queue .. '$key$' .. key, now) or false end
    return paces[key]
  end
  keyQueues.paceOf = paceOf

  -- If a key may not start a task now, moves it to `full` or `later`. Returns whether it did.
  local function isHeldBack(key)
    if freePermitsOf(key) <= 0 then
      -- A released permit wakes only its own encoding, so the other one polls.
      if encodings.otherEncodingOf(key) and select(2, runningOf(key)) then
        return call('ZADD', later, digits(now + PERMIT_CHECK_MS), key)
      end
      return call('ZADD', full, '0', key)
    end
    local startUs = math.max(nextStartOf(key), paceOf(key) and nowUs + paceOf(key).waitMs() * 1000 or 0)
    return startUs > nowUs and call('ZADD', later, digits(math.ceil(startUs / 1000)), key)
  end

  local function nextScore(messageScore) return rankOf(messageScore) * RANK + store.nextNumber() end

  -- Gives a key a round-robin entry. `score` is that of the key's first message.
  local function joinRoundRobin(set, key, score)
    if not isHeldBack(key) then call('ZADD', set, 'LT', digits(nextScore(score)), key) end
  end

  local function rejoinRoundRobin(key)
    local _, score = firstIn(keyQueueOf(key))
    if score and not call('ZSCORE', newcomers, key) then joinRoundRobin(rotation, key, score) end
  end

  -- The score of the first message of each per-key queue, while this call knows it.
  local firstScores = {}

  -- Adds a message to its per-key queue. One that a worker could not finish goes before all others of its priority
  -- rank.
  local function enqueue(key, entryId, score, isBack)
    local keyQueue = keyQueueOf(key)
    local firstScore = firstScores[key] or select(2, firstIn(keyQueue))
    local added = call('ZADD', keyQueue, digits(score), entryId)
    state.lined, firstScores[key] = state.lined + added, added == 1 and math.min(score, firstScore or score)
    if isBack then
      call('ZREM', rotation, key)
      call('ZADD', newcomers, 'LT', digits(rankOf(math.min(score, firstScore or score)) * RANK), key)
    elseif not firstScore or rankOf(score) < rankOf(firstScore) then
      joinRoundRobin(call('ZSCORE', rotation, key) and rotation or newcomers, key, score)
    end
  end

  -- Removes a message from its per-key queue. The key keeps its round-robin entry, because its next message may follow
  -- immediately.
  local function dequeue(key, entryId)
    state.lined = state.lined - call('ZREM', keyQueueOf(key), entryId)
    firstScores[key] = nil
  end

  local function leaveRoundRobinIfEmpty(key)
    if call('EXISTS', keyQueueOf(key)) == 1 then return end
    for _, set in ipairs({newcomers, rotation, full, later}) do call('ZREM', set, key) end
  end

  -- Returns whether a round-robin entry belongs to the current round, and the field of `state` that has the end of that
  -- round for its rank.
  local function isInRound(score)
    local name = score < RANK and 'roundEnd' or 'roundEnd' .. digits(rankOf(score))
    return score % RANK <= (state[name] or store.readField(name)), name
  end

  -- Starts a new round if the entry that is served does not belong to the current one.
  local function advanceRound(score)
    local isDue, roundEnd = isInRound(score)
    if not isDue then state[roundEnd] = state.number end
  end

  -- Returns the round-robin entry that is served next: its set, key and score.
  local function nextInRoundRobin()
    local newKey, newScore = firstIn(newcomers)
    local oldKey, oldScore = firstIn(rotation)
    if not newKey then return oldKey and rotation, oldKey, oldScore end
    if oldKey then
      local newRank, oldRank = rankOf(newScore), rankOf(oldScore)
      local onlyOldIsDue = oldRank == newRank and not isInRound(newScore) and isInRound(oldScore)
      if oldRank < newRank or onlyOldIsDue then return rotation, oldKey, oldScore end
    end
    return newcomers, newKey, newScore
  end

  local startingWorker, startingPermits
  local function recordStart(entry, worker, tag)
    local key = entry.key
    if worker ~= startingWorker then
      startingWorker, startingPermits = worker, base .. 'places$' .. worker
      call('ZADD', workers, digits(now), worker)
    end
    store.callLater('HSET', startingPermits, tag, cjson.encode({key, entry.attempt, entry.call}))
    call('HINCRBY', running, key, '1')
    if paceOf(key) then paceOf(key).record(1) end
    local startUs = nextStartOf(key)
    if entry.attempt ~= '' then
      store.callLater('HSET', taken, entry.attempt, format('%d\n%d\n', entry.score, startUs) .. worker .. '\n' .. tag)
    end
    if startUs > 0 then call('ZADD', started, digits(startUs), key) end
  end

  -- Refunds the rate limit for a task that has not started. That is impossible after a later start of its key, since
  -- two tasks would then start too close together.
  local function refundStart(key, startUs)
    if intervalUs == 0 or tonumber(call('ZSCORE', started, key)) ~= startUs then return end
    call('ZADD', started, digits(startUs - intervalUs), key)
    call('ZADD', later, 'XX', '0', key)
  end

  -- Whether a worker still holds a message. A Celery worker that acknowledges before the task starts keeps the tag in a
  -- set that expires with its lease.
  local function isHeld(inFlight, tag)
    return call('HEXISTS', inFlight, tag) == 1 or call('SISMEMBER', prefix .. 'EARLY_TAGS_KEY' .. inFlight, tag) == 1
  end

  -- The workers whose permits must be checked in this call, because they have requeued a message.
  local requeuingWorkers = {}
  local function checkSoon(worker)
    if not requeuingWorkers[worker] then requeuingWorkers[worker], requeuingWorkers[#requeuingWorkers + 1] = true, worker end
  end

  local function scoreIfBack(attempt)
    local text = call('HGET', taken, attempt)
    if not text then return end
    local score, startUs, worker, inFlight, tag = string.match(text, '^(%d+)\n(%d+)\n(([^\n]*)\n[^\n]*)\n(.*)')
    if not score or isHeld(inFlight, tag) then return end
    checkSoon(worker)
    return tonumber(score), tag, tonumber(startUs)
  end

  -- Frees a worker's permits for the messages that have left its in-flight record. Calls `onUniqueLeft` for those of
  -- unique tasks.
  local function checkPermits(worker, onUniqueLeft)
    local inFlight, permits = string.match(worker, '^[^\n]*'), base .. 'places$' .. worker
    local all, count = call('HGETALL', permits), 0
    local hasEarly = all[1] and call('EXISTS', prefix .. 'EARLY_TAGS_KEY' .. inFlight) == 1
    for at = 1, #all, 2 do
      local tag = all[at]
      if hasEarly and isHeld(inFlight, tag) or not hasEarly and call('HEXISTS', inFlight, tag) == 1 then
        count = count + 1
      else
        local key, attempt, name = unpack(cjson.decode(all[at + 1]))
        store.callLater('HDEL', permits, tag)
        store.callLater('HDEL', taken, attempt)
        if call('HINCRBY', running, key, '-1') <= 0 then store.callLater('HDEL', running, key) end
        if maxInFlight > 0 and call('ZREM', full, key) == 1 then rejoinRoundRobin(key) end
        if name then onUniqueLeft(name, inFlight, tag) end
      end
    end
    store.sendWrites()
    if count > 0 then call('ZADD', workers, digits(now), worker) else call('ZREM', workers, worker) end
  end

  local function releasePermits(onUniqueLeft)
    if keyQueues.worker then checkSoon(keyQueues.worker) end
    for _, worker in ipairs(requeuingWorkers) do checkPermits(worker, onUniqueLeft) end
    for _, worker in ipairs(call('ZRANGEBYSCORE', workers, '-inf', digits(now - PERMIT_CHECK_MS), 'LIMIT', 0, MAX_CHECKED_WORKERS)) do
      checkPermits(worker, onUniqueLeft)
    end
  end

  -- Returns keys to the round-robin when their rate limit allows it, or when the limits have changed.
  local function rejoinDueKeys(maxKeys)
    local limits = maxInFlight .. ' ' .. digits(intervalUs) .. (store.openPace and ' throttle' or '')
    if state.limits ~= limits then
      store.allowBoundedWrites(store.textsKey)
      call('ZUNIONSTORE', later, 2, later, full, 'WEIGHTS', 0, 0)
      call('DEL', full)
      if intervalUs == 0 then call('UNLINK', started) end
      state.limits = limits
    end
    for _, key in ipairs(call('ZRANGEBYSCORE', later, '-inf', digits(now), 'LIMIT', 0, maxKeys)) do
      call('ZREM', later, key)
      rejoinRoundRobin(key)
    end
    local outdated = intervalUs > 0 and call('ZCOUNT', started, '-inf', digits(nowUs - intervalUs - burstUs)) or 0
    if outdated > 0 then call('ZREMRANGEBYRANK', started, 0, math.min(outdated, MAX_PRUNED_STARTS) - 1) end
  end

  return {
    newcomersKey = newcomers, rotationKey = rotation, fullKey = full, laterKey = later, startedKey = started,
    runningKey = running, takenKey = taken, workersKey = workers, keyQueueOf = keyQueueOf, rankOf = rankOf,
    firstIn = firstIn, encodingInUse = encodingInUse, freePermitsOf = freePermitsOf, nextStartOf = nextStartOf,
    isHeldBack = isHeldBack, joinRoundRobin = joinRoundRobin, enqueue = enqueue, dequeue = dequeue,
    leaveRoundRobinIfEmpty = leaveRoundRobinIfEmpty, advanceRound = advanceRound, nextInRoundRobin = nextInRoundRobin,
    recordStart = recordStart, refundStart = refundStart, isHeld = isHeld, scoreIfBack = scoreIfBack,
    releasePermits = releasePermits, rejoinDueKeys = rejoinDueKeys, nextScore = nextScore,
  }
end
