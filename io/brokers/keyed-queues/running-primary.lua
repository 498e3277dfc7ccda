-- Part of `open-key-queues.lua`: handles the running primary (`survivor` in the code) of a deduplicated call. It follows
-- `self.replace`, lists the duplicates that should show the primary's state, and revokes all calls of a group.
--
-- It adds these fields to `running` of a deduplication group (`unique.lua`):
-- - isReplaced, replacedAt: the primary has called `self.replace`. Its `awayUntil` is then a lease, which its
--   replacement renews.
-- - isCancelled: the primary, or a member of a chord in its replacement, was revoked. Its outcome is not shared.
-- - isRevoked: it was revoked for all callers, but may still be running.
-- - polledAt, pollOffset: when its duplicates were last listed, and where the next page starts.

local function leaseEndOf(survivor) return now + (survivor.isCancelled and CANCELLED_LEASE_MS or REPLACEMENT_LEASE_MS) end

-- A cancelled replacement may never reach its last task, so it counts as running only while its other tasks run.
local function cancel(survivor)
  survivor.isCancelled = true
  if survivor.isReplaced and survivor.awayUntil then survivor.awayUntil = leaseEndOf(survivor) end
end

function lines.noteCancelled(name, id)
  local group = groupOf(name)
  if not (group and group.running and group.running.id == id) then return end
  cancel(group.running)
  settleGroup(name, group)
end

function lines.noteReplaced(name, id)
  local group = groupOf(name)
  local survivor = group and group.running
  if not survivor or survivor.id ~= id then return end
  survivor.isReplaced, survivor.replacedAt = true, now
  -- If the primary has an entry id (`mark`), its worker was declared dead and its message is parked to run again.
  noteWhere(name, group, survivor.mark and {mark = survivor.mark} or {awayUntil = leaseEndOf(survivor)})
end

-- Whether the running primary waits for this message, which therefore must not wait for the primary.
function lines.isPartOfReplacement(group, message)
  local survivor, header = group and group.running, message.headers['REPLACED_CALLS_HEADER']
  if not (survivor and survivor.isReplaced and type(header) == 'string') then return false end
  local isJson, replaced = pcall(cjson.decode, header)
  for _, each in ipairs(tableIn(isJson and replaced)) do
    if tableIn(each)[2] == survivor.id then return true end
  end
  return false
end

-- Returns the ids of one page of duplicates: the newest, whose callers are most likely to be watching, and the next of
-- the others.
local function nextDuplicateIds(survivor)
  local PAGE_SIZE, NEWEST, MAX_BYTES = 200, 50, 1024 * 1024
  local set, ids = setOf(survivor), {}
  -- Returns how many messages it has read.
  local function collect(marks)
    local bytes = 0
    for at, mark in ipairs(marks) do
      local entry = entryOf(mark)
      local message = entry and readMessage(entry.text)
      -- Steps of Workflows are left out: the operator would conclude from such a state that a worker runs the step.
      local isWanted = message and message.headers.ignore_result ~= true and not message.headers['KEY_HEADER']
      if isWanted and message.id ~= survivor.id then ids[#ids + 1] = message.id end
      bytes = bytes + (entry and #entry.text or 0)
      if bytes > MAX_BYTES then return at end
    end
    return #marks
  end
  local older = call('ZCARD', set) - collect(call('ZREVRANGE', set, 0, NEWEST - 1))
  local offset = (survivor.pollOffset or 0) < older and survivor.pollOffset or 0
  if older > 0 then offset = offset + collect(call('ZRANGE', set, offset, math.min(older, offset + PAGE_SIZE - NEWEST) - 1)) end
  survivor.pollOffset = offset
  return ids
end

-- See `poll-primary.lua`. Many workers may run the tasks of one replacement, so only one of them gets a page each time.
function lines.pollSurvivor(name, group, isActive)
  local survivor = group.running
  if isActive and survivor.isReplaced and survivor.awayUntil then survivor.awayUntil = leaseEndOf(survivor) end
  local ids = {}
  if now - (survivor.polledAt or 0) >= PRIMARY_POLL_MS * 0.9 then ids, survivor.polledAt = nextDuplicateIds(survivor), now end
  settleGroup(name, group)
  return ids[1] and ids or nil
end

-- Returns the name of the deduplication group in which a call with this id waits or runs.
local function groupNameOf(id)
  local MAX_RETRIES, MAX_PAGES = 100, 20
  for _, mark in ipairs(lines.marksOf(id, 8)) do
    local name = entryOf(mark).call
    local group = groupOf(name) or {}
    for _, survivor in pairs({group.waiting, group.running}) do
      if survivor.mark == mark or call('ZSCORE', setOf(survivor), mark) then return name end
    end
  end
  local function isPrimaryOf(text) return text and (cjson.decode(text).running or {}).id == id end
  for retries = 0, MAX_RETRIES do
    local worker, tag = string.match(call('HGET', taken, id .. '.' .. retries) or '', '^%d+\n%d+\n([^\n]*\n[^\n]*)\n(.*)')
    local name = worker and cjson.decode(call('HGET', base .. 'places$' .. worker, tag) or '[]')[3]
    if name and isPrimaryOf(call('HGET', calls, name)) then return name end
  end
  -- No index contains a primary that was replaced or is awaiting its retry, so scan the groups.
  local cursor, quoted = '0', cjson.encode(id)
  for _ = 1, MAX_PAGES do
    local page = call('HSCAN', calls, cursor, 'COUNT', 1000)
    for at = 2, #page[2], 2 do
      if string.find(page[2][at], quoted, 1, true) and isPrimaryOf(page[2][at]) then return page[2][at - 1] end
    end
    cursor = page[1]
    if cursor == '0' then return end
  end
end

-- Ends the parked calls that are equal to the call `id` as revoked. Returns whether there is such a call, and the id of
-- the running primary, which the caller must terminate. The primary keeps its group until it has stopped, so that no
-- new call overlaps it.
function lines.revokeGroup(id)
  local name = groupNameOf(id)
  if not name then return false end
  local group = groupOf(name)
  local waiting, survivor = group.waiting, group.running
  -- Workers of 0.4.0 ignore `isRevoked`, and end these calls with the failure.
  local outcome = cjson.encode({
    into = survivor and survivor.id or id, status = 'FAILURE', isRevoked = true,
    result = {exc_type = 'TaskRevokedError', exc_message = {'revoked'}, exc_module = 'celery.exceptions'},
  })
  local function revoke(each)
    if each.mark then
      leaveLine(group.key, each.mark)
      unseatIfEmpty(group.key)
      call('ZADD', setOf(each), digits(tonumber(call('ZSCORE', order, each.mark)) % RANK), each.mark)
    end
    addEnded(each, outcome)
  end
  if waiting then revoke(waiting) end
  if survivor then
    revoke(survivor)
    cancel(survivor)
    survivor.isRevoked, survivor.merged = true, digits(nextNumber())
  end
  group.waiting, group.running = nil, survivor and not survivor.mark and survivor or nil
  settleGroup(name, group)
  return true, survivor and survivor.id
end
