-- Counts the waiting and running messages of a keyed queue (a TaskQueue with `perKey` or `unique`) by key. Each call
-- scans one batch of keys, and changes nothing.
--
-- ARGV: the key prefix, the queue, and from the second call on the cursors that the previous call returned.
-- Returns three lists. The same entry may appear twice.
-- - The cursors of the scans. `-` means that a scan has ended.
-- - For each key in the batch: `[key, messages in its per-key queue, running tasks]`.
-- - For each group of equal (`unique`) calls in the batch: `[name of the group, key, outside, duplicates]`. `outside`
--   is 1 if the call that will run for the group is not in the per-key queue yet. The duplicates wait for its result.

--include read-parked.lua

local BATCH_SIZE, SAMPLES, SAMPLE_BYTES = 100, 32, 1024 * 1024
local parked = openParked(ARGV[1], ARGV[2])
local base, call = parked.keyQueues.base, redis.call
local cursors, keys, calls, seen = {}, {}, {}, {}

local function countKey(key)
  key = parked.keyQueues.plainKeyOf(key)
  if seen[key] then return end
  local other = parked.keyQueues.otherEncodingOf(key)
  local waiting = call('ZCARD', base .. 'line$' .. key) + (other and call('ZCARD', base .. 'line$' .. other) or 0)
  keys[#keys + 1], seen[key] = {key, waiting, parked.keyQueues.runningOf(key)}, true
end

local function countCall(name, text)
  local group = cjson.decode(text)
  local function mergedInto(primary) return primary and call('ZCARD', base .. 'merged$' .. primary.merged) or 0 end
  local outside, merged = group.waiting and not group.waiting.isLined and 1 or 0, mergedInto(group.waiting) + mergedInto(group.running)
  if outside + merged > 0 then calls[#calls + 1] = {name, parked.keyQueues.plainKeyOf(group.key), outside, merged} end
end

-- A scan may miss a key that moves between the round-robin sets meanwhile. Sampling the messages also finds the keys
-- that have many.
if not ARGV[3] then
  countKey('')
  countKey('?')
  local count, bytes = call('ZCARD', base .. 'order'), 0
  for at = 0, count - 1, math.max(1, math.ceil(count / SAMPLES)) do
    if bytes > SAMPLE_BYTES then break end
    local entry = parked.keyQueues.entryOf(call('ZRANGE', base .. 'order', at, at)[1])
    countKey(entry.key)
    bytes = bytes + #entry.text
  end
end

for at, name in ipairs({'newcomers', 'turns', 'full', 'later', 'running', 'calls'}) do
  local cursor = ARGV[2 + at] or '0'
  local page = cursor == '-' and {'0', {}} or call(at <= 4 and 'ZSCAN' or 'HSCAN', base .. name, cursor, 'COUNT', BATCH_SIZE)
  local count = name == 'calls' and countCall or countKey
  for each = 1, #page[2], 2 do count(page[2][each], page[2][each + 1]) end
  cursors[at] = page[1] == '0' and '-' or page[1]
end
return {cursors, keys, calls}
