-- Part of `open-key-queues.lua`: deduplicates equal calls (`unique`). They form a deduplication group, whose primary
-- (`survivor` in the code) runs. The duplicates (`merged`) stay parked until the primary's worker reports the outcome
-- (`end-unique.lua`). They are then dispatched to workers with that outcome in a header.
--
-- - calls: a hash, the name that equal calls share → their group as a JSON object:
--   - key, keepsLast, includesScheduled
--   - headers: the application headers that all its calls have (`application-headers.lua`).
--   - family: its exclusion group, unless that has the group's own name. `isOrdered` is set under `strictOrder`
--     (`exclusion-groups.lua`).
--   - sharedName: under `strictOrder`, the name that its calls would have without their headers.
--   - waiting: the primary that has not started. It has its entry id (`mark`), its `score` in the per-key queue,
--     `since`, `dueAt`, `isLined` once it is in that queue, and `merged`, the number of its set of duplicates. It has
--     `eta` if it waits for one. For `isAside` see `set-aside.lua`.
--   - running: the primary that has started. It has `id`, `retries`, `merged`, and its location: `book` and `tag` while
--     in flight, `mark` if it is parked again, or `awayUntil` while its location is unknown. `wasScheduled` is set if
--     it was last seen in the schedule.
-- - timers: a sorted set of group names, scored by the millisecond of `dueAt` or `awayUntil`.
-- - merged$<number>: a sorted set of the entry ids of duplicates, scored by arrival number.
-- - ended: a list of the numbers of the sets whose primary has ended, the oldest first.
-- - outcomes: a hash with the outcome for each of those sets. Empty if the messages already carry theirs.

-- How long a primary may be in transit between a worker and the queue. After that it counts as lost.
local AWAY_MS = 5000
-- The interval for checking a primary that waits in the schedule, since a cancel removes it from there without notice.
local SCHEDULED_MS = 15000
-- Maximum number of withdrawn entries and empty sets that one call cleans up.
local cleanupBudget = 1000

-- The header with the id of the running primary into which a message was merged before the rules changed.
local BEHIND_HEADER = 'arpeggio_behind'

local calls, timers, ended, outcomes = base .. 'calls', base .. 'timers', base .. 'ended', base .. 'outcomes'
local function setOf(survivor) return base .. 'merged$' .. survivor.merged end

local function groupOf(name)
  local text = name and call('HGET', calls, name)
  return text and cjson.decode(text) or nil
end

local function familyOf(name, group) return group.family or hasFamily(name) and name end

-- Under `strictOrder` a replaced primary releases its key, because its replacement may need that key.
local function scoreInExclusionGroup(group)
  local waiting, survivor = group.waiting, group.running
  if survivor then return group.isOrdered and survivor.isReplaced and '+inf' or OWNER end
  return waiting and (waiting.isLined and OWNER or waiting.dueAt <= now and not waiting.isAside and waiting.score or '+inf')
end

-- Adds the waiting primary to its per-key queue if it is due and its exclusion group allows it. Then stores the group.
local function settleGroup(name, group)
  local waiting, at = group.waiting, group.running and group.running.awayUntil
  local family = familyOf(name, group)
  local nextOwner = family and updateFamily(family, name, scoreInExclusionGroup(group))
  if waiting and not waiting.isLined and not group.running then
    if waiting.dueAt > now then
      at = waiting.dueAt
    elseif not family or nextOwner == name then
      lineUp(group.key, waiting.mark, tonumber(waiting.score))
      waiting.isLined = true
      nextOwner = family and updateFamily(family, name, OWNER)
    end
  end
  if at then call('ZADD', timers, digits(at), name) else call('ZREM', timers, name) end
  if waiting or group.running then call('HSET', calls, name, cjson.encode(group)) else call('HDEL', calls, name) end
  if nextOwner then return settleGroup(nextOwner, groupOf(nextOwner) or {family = family}) end
end

-- A worker of 0.4.0 ends a group without updating its exclusion group. So a batch of exclusion groups is checked a few
-- times a second.
local EXCLUSION_CHECK_MS, EXCLUSION_BATCH_SIZE = 250, 50
local function checkFamilies()
  if now - state.checkedAt < EXCLUSION_CHECK_MS then return end
  for _, family in ipairs(call('ZRANGE', families, 0, EXCLUSION_BATCH_SIZE - 1)) do
    local head = headOf(family) or family
    state.checkedAt = now
    call('ZADD', families, digits(now), family)
    if call('HEXISTS', calls, head) == 0 then settleGroup(head, {family = family}) end
  end
end

-- Gives the duplicates a new primary, after theirs has ended without an outcome.
local function replacePrimary(group, gone)
  if group.waiting then
    local from, to = setOf(gone), setOf(group.waiting)
    -- Only the smaller set moves, or each of many revoked primaries would copy a large one.
    if call('ZCARD', from) > call('ZCARD', to) then from, to, group.waiting.merged = to, from, gone.merged end
    local moved = call('ZRANGE', from, 0, -1, 'WITHSCORES')
    for at = 1, #moved, 2 do call('ZADD', to, moved[at + 1], moved[at]) end
    return call('UNLINK', from)
  end
  local successor = call(group.keepsLast and 'ZPOPMAX' or 'ZPOPMIN', setOf(gone))
  if not successor[1] then return end
  local score = rankOf(tonumber(call('ZSCORE', order, successor[1]))) * RANK + tonumber(successor[2])
  local eta = group.includesScheduled and etaOf(readMessage(entryOf(successor[1]).text).headers) or 0
  local dueAt = not gone.eta and gone.dueAt or now
  group.waiting = {
    mark = successor[1], score = digits(score), since = now, dueAt = math.max(dueAt, eta), eta = eta > dueAt and eta or nil, merged = gone.merged,
  }
end

local function loseRunning(group)
  local gone = group.running
  group.running = nil
  replacePrimary(group, gone)
end

local function merge(survivor, mark)
  call('ZADD', setOf(survivor), digits(tonumber(call('ZSCORE', order, mark)) % RANK), mark)
  state.merged = state.merged + 1
end

-- Whether a message is the running primary again: its retry, or its message after a requeue or the death of its worker.
local function isSurvivorBack(group, message)
  local survivor = group and group.running
  if not survivor or survivor.id ~= message.id or survivor.mark then return false end
  if survivor.isReplaced then return message.isRetry or lines.isPartOfReplacement(group, message) end
  return message.retries > survivor.retries or not survivor.book or not isHeld(survivor.book, survivor.tag)
end

local function noteWhere(name, group, where)
  local survivor = group.running
  survivor.book, survivor.tag, survivor.mark, survivor.awayUntil = where.book, where.tag, where.mark, where.awayUntil
  survivor.wasScheduled = where.wasScheduled
  settleGroup(name, group)
end

-- Makes a stored call the group's primary, or merges it as a duplicate. A new `group` has no primary yet. A retry is
-- older than any primary, so it replaces none. Nor does a former primary whose worker died after it had reported the
-- end.
local function admitCall(group, entry, unique, message)
  local waiting = group.waiting
  if group.running and group.running.id == message.headers[BEHIND_HEADER] then return merge(group.running, entry.mark) end
  if (waiting or group.running) and message.isRetry then return merge(waiting or group.running, entry.mark) end
  group.keepsLast, group.includesScheduled = unique.keepsLast, unique.includeScheduled
  -- A task that sends itself again wants to run again. Merging that call would end its loop after one iteration.
  local joinsRunning = not waiting and group.running and not group.keepsLast and message.headers.parent_id ~= group.running.id
  if joinsRunning then return merge(group.running, entry.mark) end
  if not waiting then
    waiting = {mark = entry.mark, score = digits(entry.score), since = now, merged = digits(nextNumber())}
    group.waiting = waiting
  else
    if waiting.isLined then leaveLine(group.key, waiting.mark) end
    merge(waiting, group.keepsLast and waiting.mark or entry.mark)
    -- The call keeps the position of its first message, or a steady stream of updates would delay it forever.
    waiting.mark, waiting.isLined, waiting.isAside = group.keepsLast and entry.mark or waiting.mark, nil, nil
    waiting.score = digits(math.min(tonumber(waiting.score), entry.score))
  end
  local dueAt = math.min(now + (unique.debounceMs or 0), waiting.since + (unique.maxDelayMs or 0))
  local eta = waiting.mark ~= entry.mark and waiting.eta or waiting.mark == entry.mark and entry.eta or 0
  waiting.dueAt, waiting.eta = math.max(dueAt, eta), eta > dueAt and eta or nil
  settleGroup(entry.call, group)
end

-- Records that a worker has claimed a message. Returns whether the message is a primary.
local function noteTaken(entry, book, tag)
  local group = groupOf(entry.call)
  if not group then return false end
  local id, retries = string.match(entry.attempt, '^(.*)%.([^.]*)$')
  if group.waiting and group.waiting.mark == entry.mark then
    group.running, group.waiting = {id = id, merged = group.waiting.merged}, nil
  elseif not (group.running and group.running.mark == entry.mark) then
    return false
  end
  group.running.retries = tonumber(retries) or 0
  noteWhere(entry.call, group, {book = book, tag = tag})
  return true
end

local function noteLeftWorker(name, book, tag)
  local group = groupOf(name)
  local survivor = group and group.running
  if survivor and survivor.book == book and survivor.tag == tag then noteWhere(name, group, {awayUntil = now + AWAY_MS}) end
end

-- Removes a message from its group when it is deleted or unparked instead of claimed.
local function leaveGroup(entry)
  local group = groupOf(entry.call)
  if not group then return end
  local waiting, survivor = group.waiting, group.running
  if waiting and waiting.mark == entry.mark then
    group.waiting = nil
    replacePrimary(group, waiting)
  elseif survivor and survivor.mark == entry.mark then
    loseRunning(group)
  else
    if waiting then call('ZREM', setOf(waiting), entry.mark) end
    if survivor then call('ZREM', setOf(survivor), entry.mark) end
  end
  settleGroup(entry.call, group)
end

-- Returns the text of a message that is unparked because the rules have changed. With `Last`, duplicates of a running
-- primary get a header, or they would come back as newer than that primary.
local function textToSortAnew(entry)
  local group = groupOf(entry.call)
  local survivor = group and group.keepsLast and group.running
  if not survivor then return entry.text end
  if survivor.mark == entry.mark then noteWhere(entry.call, group, {awayUntil = now + AWAY_MS}) end
  return call('ZSCORE', setOf(survivor), entry.mark) and withHeader(entry.text, BEHIND_HEADER, survivor.id) or entry.text
end

-- Fires due timers. A missing primary is not yet lost if it has left the schedule since the last check, because it may
-- be in transit through RabbitMQ. It may also be among the messages that are not parked yet.
local function endTimers(mostTimers, isInSchedule)
  for _, name in ipairs(call('ZRANGEBYSCORE', timers, '-inf', digits(now), 'LIMIT', 0, mostTimers)) do
    local group = groupOf(name) or {}
    local survivor = group.running
    if survivor and survivor.awayUntil then
      local mayCome = survivor.wasScheduled or lines.unsorted > 0
      survivor.wasScheduled = isInSchedule(survivor.id) or nil
      local forMs = survivor.wasScheduled and SCHEDULED_MS or mayCome and AWAY_MS
      if forMs then survivor.awayUntil = now + forMs else loseRunning(group) end
    end
    settleGroup(name, group)
  end
end

local function addEnded(set, outcome)
  call('HSET', outcomes, set.merged, outcome)
  call('RPUSH', ended, set.merged)
end

local function withoutField(text, name)
  local changed = withField(text, name, 'null')
  return changed and withoutField(changed, name) or text
end

-- Returns the entry id of the next duplicate whose outcome is known, and the number of its set. Also returns nil if too
-- much must be cleaned up first. `ended` then still exists.
local function nextMerged()
  while cleanupBudget > 0 do
    local number = call('LINDEX', ended, '0')
    if not number then return end
    local set = setOf({merged = number})
    local mark, arrival = firstIn(set)
    -- A withdrawn message is still in the set, and another message may have its entry id by now.
    if mark and (tonumber(call('ZSCORE', order, mark)) or 0) % RANK == arrival then return mark, number end
    if mark then
      call('ZREM', set, mark)
    else
      call('LPOP', ended)
      call('HDEL', outcomes, number)
    end
    cleanupBudget = cleanupBudget - 1
  end
  lines.hasWorkLeft = true
end

-- Returns that duplicate, its text with the outcome, and a function that removes it.
local function readMerged()
  local mark, number = nextMerged()
  if not mark then return end
  local entry, outcome = entryOf(mark), call('HGET', outcomes, number) or ''
  -- Remove `expires` and `eta`: the call was made in time, however long its primary took, and it has nothing more to
  -- wait for.
  local text = outcome == '' and entry.text or withHeader(withoutField(withoutField(entry.text, 'expires'), 'eta'), 'MERGED_HEADER', outcome)
  return entry, text, function()
    call('ZREM', setOf({merged = number}), mark)
    forget(entry)
  end
end

-- Ends the running primary. `outcome` is the outcome's text, nil if the worker has not serialized it yet, or false if
-- the task has ended without one. Returns whether the worker must call again with the text. See `end-unique.lua` for
-- `isUnshared`.
function lines.endSurvivor(name, id, outcome, isUnshared)
  local group = groupOf(name)
  if not (group and group.running and group.running.id == id) then return false end
  -- If the primary's worker was wrongly declared dead, its message is parked again. That copy must not run concurrently
  -- with the next primary.
  local copy = group.running.mark
  local isAwaited = copy or call('EXISTS', setOf(group.running)) == 1
  if isAwaited and outcome == nil then return true end
  allowBoundedWrites(texts)
  if copy then
    leaveLine(group.key, copy)
    merge(group.running, copy)
  end
  if isAwaited and outcome and (group.keepsLast or not isUnshared) then
    addEnded(group.running, outcome)
    group.running = nil
  else
    loseRunning(group)
  end
  settleGroup(name, group)
  return false
end
