-- Applies one state change of a run atomically: records the outcomes of tasks, and pushes the messages that follow.
-- Every change of a run goes through this script, which implements the rules of `core/runs/workflow/state/advance.ts`.
-- It refuses a caller whose fencing token (fence) or revision of the run is stale. Redis does not roll back a script
-- that fails midway, so all refusals and the type check of each list come before the first write.
--
-- KEYS: the run's head (metadata), state slots (8 bytes per task), retained results and outbox; and the fence.
-- ARGV, as `advance-arguments.ts` writes it:
-- - The fence, the revision, the reason for a cancel or '', and the run's Redis database. For a run that can get
--   signals, the revision is followed by a space and the number of signals that the caller knew of.
-- - `1` if any message is for a task other than a handler. A cancelled run refuses those.
-- - For a new round (another try of the run): its start time, its state slots, and the value of `retryFailed`. Else ''.
-- - The key prefix of backlog counts, the sizes of the five sections below, the sections, and the messages by queue.
-- - Only if something is discarded: the number of signals, their fields in the head, and the slots of retained texts.
-- The entries of the sections:
-- - queues: db, list ('' for the outbox), wake-up list, number of messages (negative to push them to the front).
-- - backlog counts: queue, number of due tasks that the operator holds back.
-- - expansions of maps: the map's field in the head, then `base`, `count`, `width` and `groups` (`ExpandedMap`).
-- - slots of the published tasks: first slot, number of slots, their new value as two 32-bit words.
-- - outcomes: first slot, number of slots, their new value, `1` if each has a result or error to retain, those texts.
-- Returns `Advanced` and the new revision. A refusal is `HeadMissing`, `StaleFence` and the current fence, or
-- `StaleRev` or `Cancelled` and the stored run (`stored-run.lua`).

--include ../../redis/reserve.lua
useReserve(KEYS[1], 1)

local head, slots, retained, outbox = KEYS[1], KEYS[2], KEYS[3], KEYS[4]
local known = redis.call('HMGET', head, 'rev', 'cancelled', 'maps', 'signalled')
local expanded = known[3]
--include stored-run.lua
--include expanded-maps.lua
if not known[1] or redis.call('EXISTS', slots) == 0 then return {'HeadMissing'} end
local fence = tonumber(redis.call('GET', KEYS[5]) or '0')
if tonumber(ARGV[1]) < fence then return {'StaleFence', tostring(fence)} end
if known[1] ~= ARGV[2] and known[1] .. ' ' .. (known[4] or '0') ~= ARGV[2] then return {'StaleRev', unpack(stored())} end
if known[2] ~= '' and ARGV[5] == '1' then return {'Cancelled', unpack(stored())} end
local home, round = ARGV[4], ARGV[6]
local queues, backlogCounts, expansions, slotRanges, records =
  tonumber(ARGV[10]), tonumber(ARGV[11]), tonumber(ARGV[12]), tonumber(ARGV[13]), tonumber(ARGV[14])
local firstQueue = 15
-- Check the type of every list before the first write.
local db = home
for p = firstQueue, firstQueue + (queues - 1) * 4, 4 do
  if ARGV[p + 1] ~= '' then
    if ARGV[p] ~= db then redis.call('SELECT', ARGV[p]) db = ARGV[p] end
    redis.call('LLEN', ARGV[p + 1])
    redis.call('LLEN', ARGV[p + 2])
  end
end
if db ~= home then redis.call('SELECT', home) db = home end
local p = firstQueue + queues * 4

if tonumber(ARGV[1]) > fence then redis.call('SET', KEYS[5], ARGV[1]) end
for _ = 1, backlogCounts do
  local uid = redis.call('HGET', head, 'uid')
  if ARGV[p + 1] == '0' then
    redis.call('HDEL', ARGV[9] .. ARGV[p], uid)
    redis.call('HDEL', head, 'q:' .. ARGV[p])
  else
    redis.call('HSET', ARGV[9] .. ARGV[p], uid, ARGV[p + 1])
    redis.call('HSET', head, 'q:' .. ARGV[p], ARGV[p + 1])
  end
  p = p + 2
end

-- The ranges of steps inside maps that expand a second time. Their retained texts are deleted, and so are those of the
-- tasks that a new round runs again.
local reexpanded = {}
for i = p, p + (expansions - 1) * 5, 5 do
  local map = string.match(ARGV[i], '^m:(%d+)$')
  local before = map and redis.call('HGET', head, ARGV[i])
  if before then reexpanded[#reexpanded + 1] = {map + 0, map + tonumber(string.match(before, '%d+$'))} end
end
local function isObsolete(step, member)
  if round ~= '' and (string.byte(ARGV[7], slotOf(step, member) * 8 + 1) or 0) < 16 then return true end
  for _, map in ipairs(reexpanded) do
    if step > map[1] and step <= map[2] then return true end
  end
  return false
end
if round ~= '' or #reexpanded > 0 then
  local obsolete = {}
  for _, field in ipairs(redis.call('HKEYS', retained)) do
    local step, member = string.match(field, '^(%d+):(%d+)$')
    if isObsolete(tonumber(step), tonumber(member)) then obsolete[#obsolete + 1] = field end
  end
  for i = 1, #obsolete, 1000 do redis.call('HDEL', retained, unpack(obsolete, i, math.min(i + 999, #obsolete))) end
end
if round ~= '' then
  redis.call('SET', slots, ARGV[7])
  local before = redis.call('HGET', head, 'roundsAt')
  redis.call('HSET', head, 'cancelled', '', 'retried', ARGV[8], 'roundsAt', before == '' and round or before .. ' ' .. round)
  redis.call('HINCRBY', head, 'round', 1)
  for _, key in ipairs({head, slots, retained, outbox}) do redis.call('PERSIST', key) end
end
for _ = 1, expansions do
  redis.call('HSET', head, ARGV[p], ARGV[p + 1] .. ' ' .. ARGV[p + 2] .. ' ' .. ARGV[p + 3])
  if string.sub(ARGV[p], 1, 1) == 'm' then
    expanded = '1'
    redis.call('HSET', head, 'maps', expanded)
  end
  local size = (ARGV[p + 1] + ARGV[p + 2] * ARGV[p + 3]) * 8
  if redis.call('STRLEN', slots) < size then redis.call('SETRANGE', slots, size - 1, '\0') end
  local groups = 'g' .. string.sub(ARGV[p], 2)
  if ARGV[p + 4] ~= '' then
    local version = string.match(redis.call('HGET', head, 'planVersion'), '^%d+')
    redis.call('HSET', head, groups, ARGV[p + 4], 'planVersion', version .. 'GROUPED_PLAN_SUFFIX')
  elseif #reexpanded > 0 then
    redis.call('HDEL', head, groups)
  end
  p = p + 5
end

-- Record the outcomes. A state slot whose first byte is 16 or more already has one, which stays.
local firstSlotRange = p
p = p + slotRanges * 4
local texts = {}
local function retain(at, text)
  texts[#texts + 1] = fieldOf(at)
  texts[#texts + 1] = text
  if #texts >= 2000 or mayRefuseMidway then redis.call('HSET', retained, unpack(texts)) texts = {} end
end
for _ = 1, records do
  local at, count, slot = tonumber(ARGV[p]), tonumber(ARGV[p + 1]), struct.pack('>I4I4', ARGV[p + 2], ARGV[p + 3])
  local retains = ARGV[p + 4] == '1'
  p = p + 5
  local old = redis.call('GETRANGE', slots, at * 8, (at + count) * 8 - 1)
  local from = 0
  for i = 0, count do
    if i == count or (string.byte(old, i * 8 + 1) or 0) >= 16 then
      if i > from then redis.call('SETRANGE', slots, (at + from) * 8, string.rep(slot, i - from)) end
      from = i + 1
    elseif retains then
      retain(at + i, ARGV[p + i])
    end
  end
  if retains then p = p + count end
end
if #texts > 0 then redis.call('HSET', retained, unpack(texts)) end
local function recordPublished()
  for i = firstSlotRange, firstSlotRange + (slotRanges - 1) * 4, 4 do
    redis.call('SETRANGE', slots, ARGV[i] * 8, string.rep(struct.pack('>I4I4', ARGV[i + 2], ARGV[i + 3]), ARGV[i + 1]))
  end
  if ARGV[3] ~= '' and known[2] == '' then redis.call('HSET', head, 'cancelled', ARGV[3]) end
  return redis.call('HINCRBY', head, 'rev', 1)
end
-- Where a push can be refused, a task counts as published only after it. The caller's retry may then repeat a message.
local rev = not mayRefuseMidway and recordPublished()

--include ../../brokers/redis/wake-worker.lua
-- Push the messages, to their lists or to the outbox.
for i = firstQueue, firstQueue + (queues - 1) * 4, 4 do
  local list, wakeList, count, push = ARGV[i + 1], ARGV[i + 2], tonumber(ARGV[i + 3]), 'LPUSH'
  if count < 0 then count, push = -count, 'RPUSH' end
  if list == '' then
    if db ~= home then redis.call('SELECT', home) db = home end
    redis.call('RPUSH', outbox, unpack(ARGV, p, p + count - 1))
  else
    if ARGV[i] ~= db then redis.call('SELECT', ARGV[i]) db = ARGV[i] end
    redis.call(push, list, unpack(ARGV, p, p + count - 1))
    wakeWorker(wakeList)
  end
  p = p + count
end
if db ~= home and (ARGV[p] or not rev) then redis.call('SELECT', home) end
rev = rev or recordPublished()
if ARGV[p] then
  local lastSignal = p + ARGV[p]
  for i = p + 1, lastSignal do redis.call('HDEL', head, ARGV[i]) end
  for i = lastSignal + 1, #ARGV do redis.call('HDEL', retained, fieldOf(tonumber(ARGV[i]))) end
end
return {'Advanced', tostring(rev)}
