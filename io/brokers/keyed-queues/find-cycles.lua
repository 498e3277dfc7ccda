-- Detects possible deadlocks in a keyed queue (a TaskQueue with `perKey` or `unique`). A running task may send a child
-- task that these options keep from starting until the parent has ended. If the parent waits for the child's result,
-- both wait forever. The script looks for such children: waiting messages that name the blocking task as their parent
-- or root. It changes nothing.
--
-- ARGV: the key prefix, the queue.
-- Returns a few `[rule, id of the running task, id of the waiting one]`. The search is bounded, and may miss some.

--include read-parked.lua

local MAX_CYCLES, MAX_BLOCKED_KEYS = 5, 50
-- Limits of the search: messages and bytes over all keys, duplicates of one primary, and members of one exclusion group
-- (`exclusion-groups.lua`).
local MAX_MESSAGES, MAX_BYTES, MAX_MERGED, MAX_EXCLUSION_MEMBERS = 2000, 4 * 1024 * 1024, 20, 100

local parked = openParked(ARGV[1], ARGV[2])
local keyQueues, call, cycles = parked.keyQueues, redis.call, {}
local base, messagesLeft, bytesLeft = keyQueues.base, MAX_MESSAGES, MAX_BYTES

-- Returns, for each of the ids, the first of these messages that descends from it.
local function descendantsOf(ids, entryIds)
  local wanted, found = {}, {}
  for _, id in ipairs(ids) do wanted[id] = true end
  for _, entryId in ipairs(entryIds) do
    if messagesLeft <= 0 or bytesLeft <= 0 then break end
    local text = (keyQueues.entryOf(entryId) or {text = ''}).text
    messagesLeft, bytesLeft = messagesLeft - 1, bytesLeft - #text
    local isJson, envelope = pcall(cjson.decode, text)
    local headers = isJson and type(envelope) == 'table' and envelope.headers
    if type(headers) == 'table' and type(headers.id) == 'string' then
      for _, ancestor in ipairs({headers.parent_id or false, headers.root_id or false}) do
        if wanted[ancestor] and ancestor ~= headers.id then found[ancestor] = found[ancestor] or headers.id end
      end
    end
  end
  return found
end

local function addCycle(rule, running, waiting)
  if waiting and #cycles < MAX_CYCLES then cycles[#cycles + 1] = {rule, running, waiting} end
end

-- A key is stuck only if every holder of its permits has a descendant in its per-key queue. Any other holder will free
-- a permit.
local function checkKey(key, ids, maxMessages)
  local found = descendantsOf(ids, call('ZRANGE', base .. 'line$' .. key, 0, maxMessages - 1))
  for _, id in ipairs(ids) do
    if not found[id] then return end
  end
  addCycle('PerKey', ids[1], found[ids[1]])
end

local function groupOf(name) return cjson.decode(call('HGET', base .. 'calls', name) or '{}') end

-- Equal calls end with the running one, or start after it. The other members of its exclusion group also have to wait
-- for it.
local function checkGroup(name)
  local group = groupOf(name)
  if not group.running then return end
  local id, entryIds = group.running.id, {group.waiting and group.waiting.mark}
  for _, primary in ipairs({group.running, group.waiting}) do
    for _, entryId in ipairs(call('ZRANGE', base .. 'merged$' .. primary.merged, 0, MAX_MERGED - 1)) do
      entryIds[#entryIds + 1] = entryId
    end
  end
  local equal = descendantsOf({id}, entryIds)[id]
  if equal then return addCycle('Unique', id, equal) end
  entryIds = {}
  for _, member in ipairs(call('ZRANGE', base .. 'family$' .. (group.family or name), 0, MAX_EXCLUSION_MEMBERS - 1)) do
    local waiting = groupOf(member).waiting
    if waiting then entryIds[#entryIds + 1] = waiting.mark end
  end
  addCycle(group.isOrdered and 'PerKey' or 'Unique', id, descendantsOf({id}, entryIds)[id])
end

if keyQueues.count() == 0 then return cycles end
local idsByKey, groupNames = parked.readHolders()
local blockedKeys = call('ZRANGE', base .. 'full', 0, MAX_BLOCKED_KEYS - 1)
for _, key in ipairs(blockedKeys) do
  local ids = idsByKey[keyQueues.plainKeyOf(key)]
  if ids and #ids == keyQueues.runningOf(key) then checkKey(key, ids, math.floor(MAX_MESSAGES / 2 / #blockedKeys)) end
end
for _, name in ipairs(groupNames) do
  if messagesLeft > 0 and #cycles < MAX_CYCLES then checkGroup(name) end
end
return cycles
