-- Settles the tasks that a TypeScript worker has finished: stores their results, publishes their next messages and dead
-- letters, and acknowledges them. Results in another database of the same server are stored here too, with SELECT.
--
-- Redis does not roll back a script that fails midway, so a repeated call would push some messages twice. The script
-- therefore checks the type of every list before its first write.
--
-- KEYS: the in-flight record, its index, and the hash of queues that retain failures.
-- ARGV: the broker's database, the results' database (empty if they are stored elsewhere), the TTL of results in
-- seconds, then four counts, followed by their lists:
-- - messages (list, wake-up list, text)
-- - results (all keys, then all texts)
-- - dead letters (list, text, queue). The queue has the prefix `?` if the dead letter is stored only where the queue
--   retains failures, and otherwise `!`.
-- - tags to acknowledge
-- Returns the number of tags. If a stored result is compressed, it may be a success: then nothing is written, and the
-- reply is `Compressed`.

--include ../wake-worker.lua
--include ../../../redis/reserve.lua
--include ../../../results/redis/store-functions.lua
--include ../../../results/redis/stored-status.lua

local publications, results, dead, tags = tonumber(ARGV[4]), tonumber(ARGV[5]), tonumber(ARGV[6]), tonumber(ARGV[7])
local firstResult = 8 + publications * 3
local firstDead = firstResult + results * 2
for i = 8, firstResult - 1, 3 do
  redis.call('LLEN', ARGV[i])
  redis.call('LLEN', ARGV[i + 1])
end
-- Runs a command for a range of ARGV in batches, because one command with many arguments costs far less than many
-- commands. Lua can pass only a few thousand arguments in one call.
local function forAll(first, count, command, key)
  local sum, last = 0, first + count - 1
  for from = first, last, 1000 do
    local to = math.min(from + 999, last)
    sum = sum + (key and redis.call(command, key, unpack(ARGV, from, to)) or redis.call(command, unpack(ARGV, from, to)))
  end
  return sum
end
local maxDead = {}
for i = firstDead, firstDead + dead * 3 - 1, 3 do
  local default = string.sub(ARGV[i + 2], 1, 1) == '!' and MAX_DEAD_LETTERS or 0
  maxDead[i] = tonumber(redis.call('HGET', KEYS[3], string.sub(ARGV[i + 2], 2)) or default)
  if maxDead[i] > 0 then redis.call('LLEN', ARGV[i]) end
end
-- A full Redis that has used up its reserve still accepts writes that are no larger than the acknowledged messages.
local firstTag = firstDead + dead * 3
if firstTag > 8 and not useReserve(KEYS[3]) then
  local growth = 0
  for i = 8, firstTag - 1 do growth = growth + #ARGV[i] end
  for i = firstTag, #ARGV do growth = growth - redis.call('HSTRLEN', KEYS[1], ARGV[i]) end
  if growth + results * KEY_OVERHEAD_BYTES <= 0 then allowBoundedWrites(KEYS[3]) end
end
if results > 0 then
  if ARGV[2] ~= ARGV[1] then redis.call('SELECT', ARGV[2]) end
  local areNew, written = forAll(firstResult, results, 'EXISTS') == 0, {}
  for i = firstResult, areNew and 0 or firstResult + results - 1 do
    local _, isCompressed = storedStatus(ARGV[i])
    if isCompressed then
      if ARGV[2] ~= ARGV[1] then redis.call('SELECT', ARGV[1]) end
      return 'Compressed'
    end
  end
  for i = firstResult, firstResult + results - 1 do
    local key = ARGV[i]
    local write = areNew and not written[key] and put or store
    write(key, ARGV[3], ARGV[i + results])
    written[key] = true
  end
  if ARGV[2] ~= ARGV[1] then redis.call('SELECT', ARGV[1]) end
end
local at, wakeLists = 8, {}
for _ = 1, publications do
  redis.call('LPUSH', ARGV[at], ARGV[at + 2])
  wakeLists[ARGV[at + 1]] = true
  at = at + 3
end
for wakeList in pairs(wakeLists) do wakeWorker(wakeList) end
at = firstDead
for _ = 1, dead do
  if maxDead[at] > 0 then
    redis.call('LPUSH', ARGV[at], ARGV[at + 1])
    -- `prune-dead-letters.lua` explains the excess.
    redis.call('LTRIM', ARGV[at], 0, maxDead[at] + (redis.call('GET', ARGV[at] .. '$excess') or 0) - 1)
  end
  at = at + 3
end
forAll(at, tags, 'ZREM', KEYS[2])
forAll(at, tags, 'HDEL', KEYS[1])
return tags
