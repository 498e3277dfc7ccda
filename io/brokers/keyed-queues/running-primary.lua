-- Part of `open-key-queues.lua`. With `unique`, only one of several equal calls runs: the primary. The others, its
-- duplicates, wait for its outcome. This file handles three things while the primary runs: it tracks a primary that
-- calls `self.replace`, lists the duplicates that should show the primary's progress, and revokes all of the calls.
--
-- It adds these fields to the stored state of a running primary (`running` in `unique.lua`):
-- - isReplaced, replacedAt: the primary has called `self.replace`, and when. Its field `awayUntil` is then a lease,
--   which the workers of the replacing tasks renew.
-- - isCancelled: the primary, or a member of a chord in its replacement, was revoked. Its outcome is not shared.
-- - isRevoked: the primary was revoked for all callers, but may still be running.
-- - polledAt, pollOffset: when the duplicates were last listed, and where their next page starts.

-- Uses `store` (`store.lua`), `messages` (`read-message.lua`), `roundRobin` (`round-robin.lua`) and `dedup`
-- (`unique.lua`). Adds the methods for scripts to `keyQueues`.
local function openRunningPrimary(keyQueues, store, messages, roundRobin, dedup)
  local call = redis.call
  local base, now, digits, RANK = store.base, store.now, store.digits, store.RANK

  local function leaseEndOf(primary) return now + (primary.isCancelled and CANCELLED_LEASE_MS or REPLACEMENT_LEASE_MS) end

  -- A cancelled replacement may never reach its last task, so it counts as running only while its other tasks run.
  local function cancel(primary)
    primary.isCancelled = true
    if primary.isReplaced and primary.awayUntil then primary.awayUntil = leaseEndOf(primary) end
  end

  function keyQueues.recordCancelled(name, id)
    local group = dedup.groupOf(name)
    if not (group and group.running and group.running.id == id) then return end
    cancel(group.running)
    dedup.settleGroup(name, group)
  end

  function keyQueues.recordReplaced(name, id)
    local group = dedup.groupOf(name)
    local primary = group and group.running
    if not primary or primary.id ~= id then return end
    primary.isReplaced, primary.replacedAt = true, now
    -- If the primary has an entry id (`mark`), its worker was declared dead and its message is parked to run again.
    dedup.recordLocation(name, group, primary.mark and {mark = primary.mark} or {awayUntil = leaseEndOf(primary)})
  end

  -- Returns the ids of one page of duplicates: the newest, whose callers are most likely to be watching, and the next
  -- of the others.
  local function nextDuplicateIds(primary)
    local PAGE_SIZE, NEWEST, MAX_BYTES = 200, 50, 1024 * 1024
    local set, ids = dedup.setOf(primary), {}
    -- Returns how many messages it has read.
    local function collect(entryIds)
      local bytes = 0
      for at, entryId in ipairs(entryIds) do
        local entry = store.entryOf(entryId)
        local message = entry and messages.readMessage(entry.text)
        -- Steps of Workflows are left out: the operator would conclude from such a state that a worker runs the step.
        local isWanted = message and message.headers.ignore_result ~= true and not message.headers['KEY_HEADER']
        if isWanted and message.id ~= primary.id then ids[#ids + 1] = message.id end
        bytes = bytes + (entry and #entry.text or 0)
        if bytes > MAX_BYTES then return at end
      end
      return #entryIds
    end
    local older = call('ZCARD', set) - collect(call('ZREVRANGE', set, 0, NEWEST - 1))
    local offset = (primary.pollOffset or 0) < older and primary.pollOffset or 0
    if older > 0 then offset = offset + collect(call('ZRANGE', set, offset, math.min(older, offset + PAGE_SIZE - NEWEST) - 1)) end
    primary.pollOffset = offset
    return ids
  end

  -- See `poll-primary.lua`. Many workers may run the tasks of one replacement, so only one of them gets a page each
  -- time.
  function keyQueues.pollPrimary(name, group, isActive)
    local primary = group.running
    if isActive and primary.isReplaced and primary.awayUntil then primary.awayUntil = leaseEndOf(primary) end
    local ids = {}
    if now - (primary.polledAt or 0) >= PRIMARY_POLL_MS * 0.9 then ids, primary.polledAt = nextDuplicateIds(primary), now end
    dedup.settleGroup(name, group)
    return ids[1] and ids or nil
  end

  -- Returns the name of the deduplication group in which a call with this id waits or runs.
  local function groupNameOf(id)
    local MAX_RETRIES, MAX_PAGES = 100, 20
    for _, entryId in ipairs(keyQueues.entryIdsOf(id, 8)) do
      local name = store.entryOf(entryId).call
      local group = dedup.groupOf(name) or {}
      for _, primary in pairs({group.waiting, group.running}) do
        if primary.mark == entryId or call('ZSCORE', dedup.setOf(primary), entryId) then return name end
      end
    end
    local function isPrimaryOf(text) return text and (cjson.decode(text).running or {}).id == id end
    for retries = 0, MAX_RETRIES do
      local worker, tag = string.match(call('HGET', roundRobin.takenKey, id .. '.' .. retries) or '', '^%d+\n%d+\n([^\n]*\n[^\n]*)\n(.*)')
      local name = worker and cjson.decode(call('HGET', base .. 'places$' .. worker, tag) or '[]')[3]
      if name and isPrimaryOf(call('HGET', dedup.callsKey, name)) then return name end
    end
    -- No index contains a primary that was replaced or is awaiting its retry, so scan the groups.
    local cursor, quoted = '0', cjson.encode(id)
    for _ = 1, MAX_PAGES do
      local page = call('HSCAN', dedup.callsKey, cursor, 'COUNT', 1000)
      for at = 2, #page[2], 2 do
        if string.find(page[2][at], quoted, 1, true) and isPrimaryOf(page[2][at]) then return page[2][at - 1] end
      end
      cursor = page[1]
      if cursor == '0' then return end
    end
  end

  -- Ends the parked calls that are equal to the call `id` as revoked. Returns whether there is such a call, and the id
  -- of the running primary, which the caller must terminate. The primary keeps its group until it has stopped, so that
  -- no new call overlaps it.
  function keyQueues.revokeGroup(id)
    local name = groupNameOf(id)
    if not name then return false end
    local group = dedup.groupOf(name)
    local waiting, primary = group.waiting, group.running
    local outcome = cjson.encode({
      into = primary and primary.id or id, status = 'FAILURE', isRevoked = true,
      result = {exc_type = 'TaskRevokedError', exc_message = {'revoked'}, exc_module = 'celery.exceptions'},
    })
    local function revoke(each)
      if each.mark then
        roundRobin.dequeue(group.key, each.mark)
        roundRobin.leaveRoundRobinIfEmpty(group.key)
        call('ZADD', dedup.setOf(each), digits(tonumber(call('ZSCORE', store.orderKey, each.mark)) % RANK), each.mark)
      end
      dedup.addEnded(each, outcome)
    end
    if waiting then revoke(waiting) end
    if primary then
      revoke(primary)
      cancel(primary)
      primary.isRevoked, primary.merged = true, digits(store.nextNumber())
    end
    group.waiting, group.running = nil, primary and not primary.mark and primary or nil
    dedup.settleGroup(name, group)
    return true, primary and primary.id
  end
end
