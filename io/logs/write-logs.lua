-- Stores the logs of attempts, and keeps those of one namespace within their limits of size and age.
--
-- KEYS: see `log-index.lua`.
-- ARGV: the server's `maxmemory` and `used_memory`, each empty if unknown. The caller passes them because scripts on
-- Redis Cloud cannot call INFO. Then five values for each log: task id, task name, start time, state, and the log as
-- JSON. If the JSON is empty, the script only deletes the partial log that was saved while the attempt ran.
-- Returns 0 if Redis is too full for logs, and otherwise 1.

--include log-index.lua

-- Results have priority: logs use at most a twentieth of the memory, and none of its last tenth.
local maxmemory, used = tonumber(ARGV[1]), tonumber(ARGV[2]) or 0
local isFull = (maxmemory or 0) > 0 and used > maxmemory * 0.9
-- If the server does not report its limit, assume the memory in use, and at least the 30 MB of Redis Cloud's smallest
-- plan.
local limit = maxmemory or math.max(used, 30000000)
local maxBytes = LOG_NAMESPACE_BYTES
if limit > 0 then maxBytes = math.min(maxBytes, limit / 20) end

-- A Redis with an eviction policy may have deleted one of the four keys.
if redis.call('EXISTS', texts, index, sizes, ages) < 4 then redis.call('DEL', texts, index, sizes, ages) end

for at = 3, #ARGV, 5 do
  local id, task = string.gsub(ARGV[at], '\n', ' '), string.gsub(ARGV[at + 1], '\n', ' ')
  local rest = task .. '\n' .. string.rep('0', 14 - #ARGV[at + 2]) .. ARGV[at + 2] .. '\n' .. id
  local state, text = ARGV[at + 3], ARGV[at + 4]
  if text == '' or not isFull then drop('Unfinished ' .. rest) end
  if text ~= '' and not isFull then
    local entry = state .. ' ' .. rest
    local group, byId = parts(entry)
    drop(entry)
    redis.call('HSET', texts, entry, text)
    redis.call('ZADD', index, 0, 'g' .. entry, 0, byId)
    redis.call('ZADD', ages, nowMs, entry)
    count(entry, group, #text, 1)
  end
end

dropOlderThan(LOG_AGE_MS)

-- The largest group loses a log, so that a flood from one task does not push out the only failure of another. No
-- failure loses its log while a success has one.
local function groupToShrink()
  local hasSuccess = redis.call('ZRANGEBYLEX', index, '[gSucceeded ', '(gSucceeded!', 'LIMIT', 0, 1)[1]
  for _, group in ipairs(redis.call('ZREVRANGE', sizes, 0, hasSuccess and -1 or 0)) do
    if not hasSuccess or string.find(group, '^Succeeded ') then return group end
  end
end

for _ = 1, 2000 do
  if (tonumber(redis.call('HGET', texts, 'bytes')) or 0) <= maxBytes then break end
  local group = groupToShrink()
  if not group then break end
  local oldest = redis.call('ZRANGEBYLEX', index, '[g' .. group .. '\n', '(g' .. group .. '\v', 'LIMIT', 0, 1)[1]
  if oldest then drop(string.sub(oldest, 2)) else redis.call('ZREM', sizes, group) end
end

for _, key in ipairs(KEYS) do redis.call('PEXPIRE', key, LOG_AGE_MS) end
return isFull and 0 or 1
