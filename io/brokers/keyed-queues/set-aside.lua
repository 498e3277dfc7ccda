-- Part of `open-key-queues.lua`: takes the waiting (parked) messages of suspended Workflows out of their per-key
-- queues, and restores them later. A Workflow may have parked thousands of steps, so merely sending no new ones would
-- not suspend it.
--
-- - aside: a sorted set of the entry ids that were set aside, scored by the millisecond at which they return to their
--   old position. The operator keeps extending that time, so nothing stays here for a run that it no longer drives.

-- Uses `store` (`store.lua`), `roundRobin` (`round-robin.lua`) and `dedup` (`unique.lua`). Adds the methods for scripts
-- to `keyQueues`.
local function openSetAside(keyQueues, store, roundRobin, dedup)
  local call = redis.call
  local base, now, digits = store.base, store.now, store.digits

  local aside = base .. 'aside'

  -- Returns the score that a message has, or had, in its per-key queue. For a `unique` call, it also returns the group
  -- of equal calls. Returns nil for a message that waits elsewhere, such as a duplicate of another call.
  local function positionOf(entry)
    if not entry.call then return tonumber(call('ZSCORE', store.orderKey, entry.id)) end
    local group = dedup.groupOf(entry.call) or {}
    local waiting = group.waiting
    if waiting and waiting.mark == entry.id and waiting.isLined then return tonumber(waiting.score), group end
  end

  local function isAwaited(name, group)
    return call('EXISTS', dedup.setOf(group.waiting)) == 1 or not group.isOrdered and dedup.exclusionGroupOf(name, group)
  end

  -- Under `strictOrder` a message waits in its exclusion group instead of a per-key queue. Returns whether this one
  -- does.
  local function setAsideInExclusionGroup(entry, isAside)
    local group = dedup.groupOf(entry.call)
    local waiting = group and group.isOrdered and group.waiting
    if not (waiting and waiting.mark == entry.id) or isAside and isAwaited(entry.call, group) then return false end
    if waiting.isLined then roundRobin.dequeue(entry.key, entry.id) end
    waiting.isLined, waiting.isAside = nil, isAside or nil
    dedup.settleGroup(entry.call, group)
    roundRobin.leaveRoundRobinIfEmpty(entry.key)
    return true
  end

  -- A primary for which other calls wait is not set aside. If an equal call arrives later, the primary returns to its
  -- per-key queue.
  function keyQueues.setAside(entryId, forMs)
    if not call('ZSCORE', aside, entryId) and not setAsideInExclusionGroup(store.entryOf(entryId), true) then
      local entry = store.entryOf(entryId)
      local score, group = positionOf(entry)
      if not (score and call('ZSCORE', roundRobin.keyQueueOf(entry.key), entryId)) or group and isAwaited(entry.call, group) then return end
      roundRobin.dequeue(entry.key, entryId)
      roundRobin.leaveRoundRobinIfEmpty(entry.key)
    end
    call('ZADD', aside, digits(now + forMs), entryId)
  end

  function keyQueues.restore(entryId)
    local entry = call('ZREM', aside, entryId) == 1 and store.entryOf(entryId)
    local score = entry and not setAsideInExclusionGroup(entry, false) and positionOf(entry)
    if score then roundRobin.enqueue(entry.key, entryId, score) end
  end

  -- Restores up to the given number of messages whose time has expired. Returns whether there may be more.
  function keyQueues.restoreDue(maxEntries)
    local entryIds = call('ZRANGEBYSCORE', aside, '-inf', digits(now), 'LIMIT', 0, maxEntries)
    for _, entryId in ipairs(entryIds) do keyQueues.restore(entryId) end
    return #entryIds == maxEntries
  end

  return {asideKey = aside}
end
