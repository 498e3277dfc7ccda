-- Part of `open-key-queues.lua`: takes the parked messages of suspended Workflows out of their per-key queues, and restores
-- them later. A Workflow may have parked thousands of steps, so merely sending no new ones would not suspend it.
--
--   aside: a sorted set of the entry ids (`mark`) that were set aside, scored by the millisecond at which they return
--   to their old position. The operator keeps extending that time, so nothing stays here for a run that it no longer
--   drives.

local aside = base .. 'aside'

-- For a message that belongs in its per-key queue, returns its score there, and its deduplication group if it is a
-- primary.
local function positionOf(entry)
  if not entry.call then return tonumber(call('ZSCORE', order, entry.mark)) end
  local group = groupOf(entry.call) or {}
  local waiting = group.waiting
  if waiting and waiting.mark == entry.mark and waiting.isLined then return tonumber(waiting.score), group end
end

local function isAwaited(name, group)
  return call('EXISTS', setOf(group.waiting)) == 1 or not group.isOrdered and familyOf(name, group)
end

-- Under `strictOrder` a message waits in its exclusion group instead of a per-key queue. Returns whether this one does.
local function setAsideInExclusionGroup(entry, isAside)
  local group = groupOf(entry.call)
  local waiting = group and group.isOrdered and group.waiting
  if not (waiting and waiting.mark == entry.mark) or isAside and isAwaited(entry.call, group) then return false end
  if waiting.isLined then leaveLine(entry.key, entry.mark) end
  waiting.isLined, waiting.isAside = nil, isAside or nil
  settleGroup(entry.call, group)
  unseatIfEmpty(entry.key)
  return true
end

-- A primary for which other calls wait is not set aside. If an equal call arrives later, the primary returns to its
-- per-key queue.
function lines.setAside(mark, forMs)
  if not call('ZSCORE', aside, mark) and not setAsideInExclusionGroup(entryOf(mark), true) then
    local entry = entryOf(mark)
    local score, group = positionOf(entry)
    if not (score and call('ZSCORE', lineOf(entry.key), mark)) or group and isAwaited(entry.call, group) then return end
    leaveLine(entry.key, mark)
    unseatIfEmpty(entry.key)
  end
  call('ZADD', aside, digits(now + forMs), mark)
end

function lines.putBack(mark)
  local entry = call('ZREM', aside, mark) == 1 and entryOf(mark)
  local score = entry and not setAsideInExclusionGroup(entry, false) and positionOf(entry)
  if score then lineUp(entry.key, mark, score) end
end

-- Restores up to the given number of messages whose time has expired. Returns whether there may be more.
function lines.putBackDue(mostMarks)
  local marks = call('ZRANGEBYSCORE', aside, '-inf', digits(now), 'LIMIT', 0, mostMarks)
  for _, mark in ipairs(marks) do lines.putBack(mark) end
  return #marks == mostMarks
end
