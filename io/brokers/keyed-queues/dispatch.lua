-- Part of `open-key-queues.lua`: picks a worker's next message from the per-key queues of a TaskQueue with `perKey` or
-- `unique`, round-robin over the keys. It also estimates how many tasks could start, which the operator needs for
-- scaling.

-- Uses `store` (`store.lua`), `messages` (`read-message.lua`), `roundRobin` (`round-robin.lua`), `dedup` (`unique.lua`)
-- and `direct` (`direct-dispatch.lua`). Adds the methods for scripts to `keyQueues`.
local function openDispatch(keyQueues, store, messages, roundRobin, dedup, direct)
  local call = redis.call
  local queue, state, now, nowUs = store.queue, store.state, store.now, store.nowUs
  local digits, maxInFlight, intervalUs, NO_KEY = store.digits, store.maxInFlight, store.intervalUs, store.NO_KEY

  -- A duplicate is a call that `unique` has merged into an equal one. Once that call has ended, a worker only has to
  -- store its outcome for the duplicate. That is quick, so duplicates are dispatched first. To keep a flood of them
  -- from starving real tasks, they go first only every other second.
  local DUPLICATES_FIRST_MS = 1000
  -- How soon a worker polls again, while messages wait. A task of another worker may end and free a permit, which
  -- wakes nobody.
  local WAITING_MS = 250
  -- Maximum number of round-robin entries that one call skips because they have nothing for this worker.
  local MAX_SKIPPED_KEYS = 100
  -- The number of keys whose demand is counted. The demand of the others is extrapolated.
  local SAMPLED_KEYS = 100

  -- The round-robin entries whose first message this worker may not run. `keyQueues.finish` restores them.
  local skipped, skippedCount, refusesDuplicates = {}, 0, false
  -- Messages without a key have no guaranteed order, so the worker gets those behind one that it may not run.
  local skippedWithoutKey = 0

  local function takeDuplicate(mayRun)
    local entry, text, removeMerged
    if not refusesDuplicates then entry, text, removeMerged = dedup.readMerged() end
    refusesDuplicates = not (entry and mayRun(text))
    if refusesDuplicates then
      state.mergedSince = 0
      return
    end
    if now - state.mergedSince > 2 * DUPLICATES_FIRST_MS then state.mergedSince = now end
    removeMerged()
    return text
  end

  -- Takes a message out of its per-key queue or deduplication group, and dispatches it like a duplicate: immediately,
  -- and outside all limits. The caller must make sure that no worker runs it.
  function keyQueues.expedite(entryId, id)
    local entry = store.entryOf(entryId)
    if not store.mayRefuseMidway then keyQueues.remove(entryId) end
    entry.call, entry.score = nil, store.nextNumber()
    store.storeEntry(entry, id)
    if store.mayRefuseMidway then keyQueues.remove(entryId) end
    if not keyQueues.expedited then
      keyQueues.expedited = {merged = digits(store.nextNumber())}
      dedup.addEnded(keyQueues.expedited, '')
    end
    call('ZADD', dedup.setOf(keyQueues.expedited), digits(entry.score), entry.id)
  end

  local function asPrimary(entry) return messages.withHeader(entry.text, 'UNIQUE_HEADER', entry.call .. ' ' .. queue) end

  local function takeDirectly(entry, inFlight, tag)
    direct.take(keyQueues.worker, tag)
    if entry.call then dedup.recordDirectClaim(entry, inFlight, tag) end
    return entry.call and asPrimary(entry) or entry.text, entry.key
  end

  local function takeFromNextKey(inFlight, tag, mayRun)
    while skippedCount < MAX_SKIPPED_KEYS do
      local set, key, roundScore = roundRobin.nextInRoundRobin()
      if not set then return end
      call('ZREM', set, key)
      local at = key == NO_KEY and skippedWithoutKey or 0
      local firstTwo = call('ZRANGE', roundRobin.keyQueueOf(key), at == 0 and '0' or at, at == 0 and '1' or at + 1, 'WITHSCORES')
      local entry = firstTwo[1] and not roundRobin.isHeldBack(key) and store.entryOf(firstTwo[1])
      if entry and mayRun(entry.text) then
        if keyQueues.isDiscarded and keyQueues.isDiscarded(entry.text) then
          -- A discarded message costs its key no round-robin position, no permit and none of its rate.
          call('ZADD', set, digits(roundScore), key)
          return keyQueues.remove(entry.id)
        end
        roundRobin.advanceRound(roundScore)
        entry.score = tonumber(firstTwo[2])
        roundRobin.dequeue(key, entry.id)
        store.deleteEntry(entry, store.callLater)
        roundRobin.recordStart(entry, keyQueues.worker, tag)
        if firstTwo[3] then roundRobin.joinRoundRobin(roundRobin.rotationKey, key, tonumber(firstTwo[4])) end
        local isPrimary = entry.call and dedup.recordClaim(entry, inFlight, tag)
        return isPrimary and asPrimary(entry) or entry.text, key
      end
      if entry and at == 0 then skipped[#skipped + 1] = {set, key, roundScore} end
      if entry and key == NO_KEY and firstTwo[3] then
        skippedWithoutKey = at + 1
        roundRobin.joinRoundRobin(roundRobin.rotationKey, key, tonumber(firstTwo[4]))
      end
      skippedCount = skippedCount + 1
    end
  end

  -- Returns the text of the next message, which the caller adds to its in-flight record under this tag, and its key if
  -- it will run. Without `mayStart` it returns only duplicates, to which no limit applies. `mayRun` filters each text
  -- first. The caller may set `keyQueues.isDiscarded` to a function that says whether the worker will discard a text.
  function keyQueues.take(inFlight, tag, mayStart, mayRun)
    if not keyQueues.isOpen or keyQueues.isPaused then return end
    if direct.isOpen then
      state.mergedSince = 0
      local entry = mayStart and direct.nextEntry()
      if not entry then return end
      if not (keyQueues.isDiscarded and keyQueues.isDiscarded(entry.text)) then return takeDirectly(entry, inFlight, tag) end
      direct.close()
    end
    -- The caller records the message before `finish` deletes it here.
    keyQueues.defersDeletions = store.mayRefuseMidway
    local mergedMs = now - state.mergedSince
    local keysGoFirst = mergedMs > DUPLICATES_FIRST_MS and mergedMs <= 2 * DUPLICATES_FIRST_MS
    local text, key
    if mayStart and keysGoFirst then text, key = takeFromNextKey(inFlight, tag, mayRun) end
    text = text or takeDuplicate(mayRun)
    if text or not mayStart then return text, key end
    return takeFromNextKey(inFlight, tag, mayRun)
  end

  keyQueues.hasRate = intervalUs > 0

  function keyQueues.finish()
    store.sendWrites()
    direct.finish()
    for _, each in ipairs(skipped) do call('ZADD', each[1], digits(each[3]), each[2]) end
    skipped = {}
  end

  -- Returns the priority rank of the message that would be dispatched next. Nil if there is none.
  function keyQueues.nextRank()
    if not keyQueues.isOpen then return end
    if direct.isOpen then return direct.nextEntry() and roundRobin.rankOf(direct.nextEntry().score) end
    if not refusesDuplicates and call('EXISTS', dedup.endedKey) == 1 then return 0 end
    local _, _, score = roundRobin.nextInRoundRobin()
    return score and roundRobin.rankOf(score)
  end

  function keyQueues.nextText()
    local _, key = roundRobin.nextInRoundRobin()
    local entryId = key and roundRobin.firstIn(roundRobin.keyQueueOf(key))
    local entry = entryId and store.entryOf(entryId)
    return entry and entry.text
  end

  local function mayHaveParked() return keyQueues.isOpen and not direct.isOpen end
  function keyQueues.hasMerged() return mayHaveParked() and not keyQueues.isPaused and dedup.nextMerged() ~= nil end
  function keyQueues.hasReadyKeys() return mayHaveParked() and call('EXISTS', roundRobin.newcomersKey, roundRobin.rotationKey) > 0 end

  -- Returns the milliseconds until a rate limit or a debounce lets a task start. Infinite if no task waits for one.
  function keyQueues.nextInMs()
    local _, rateAt = roundRobin.firstIn(roundRobin.laterKey)
    local _, timerAt = roundRobin.firstIn(dedup.timersKey)
    return math.max(0, math.min(rateAt or math.huge, timerAt or math.huge) - now)
  end

  -- Returns the milliseconds after which a worker with a free slot should poll again.
  function keyQueues.againMs()
    if keyQueues.hasWorkLeft then return 0 end
    if direct.isOpen or call('EXISTS', store.textsKey) == 0 then return EMPTY_KEYED_POLL_MS end
    return math.max(5, math.min(WAITING_MS, keyQueues.nextInMs()))
  end

  local function startsOfKey(key, withinMs)
    local byRate = intervalUs > 0 and key ~= NO_KEY and math.floor((nowUs + withinMs * 1000 - roundRobin.nextStartOf(key)) / intervalUs) + 1
      or math.huge
    -- More pods would not get more calls accepted, so a throttled key asks for one slot at most.
    local pace = keyQueues.paceOf(key)
    if pace then byRate = math.min(byRate, pace.waitMs() <= withinMs and 1 or 0) end
    return math.max(0, math.min(call('ZCARD', roundRobin.keyQueueOf(key)), roundRobin.freePermitsOf(key), byRate))
  end

  -- Returns how many tasks the per-key limits allow to start within this time. All duplicates count as one.
  function keyQueues.startsWithin(withinMs)
    local starts = dedup.nextMerged() and 1 or 0
    if maxInFlight == 0 and intervalUs == 0 and not store.openPace then return starts + state.lined end
    local ofKeys = startsOfKey(NO_KEY, withinMs)
    for set, upTo in pairs({[roundRobin.newcomersKey] = '+inf', [roundRobin.rotationKey] = '+inf',
      [roundRobin.laterKey] = digits(now + withinMs)}) do
      local keys, sum = call('ZRANGEBYSCORE', set, '-inf', upTo, 'LIMIT', 0, SAMPLED_KEYS), 0
      for _, key in ipairs(keys) do sum = sum + (key == NO_KEY and 0 or startsOfKey(key, withinMs)) end
      if #keys > 0 then ofKeys = ofKeys + math.ceil(sum * call('ZCOUNT', set, '-inf', upTo) / #keys) end
    end
    return starts + math.min(ofKeys, state.lined)
  end
end
