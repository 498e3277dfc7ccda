-- Stores logs of attempts, and keeps those of one namespace within their bounds.
-- KEYS: texts (hash), index (sorted by text), bytes of each group, ages. ARGV: `maxmemory` and `used_memory` of INFO,
-- which Redis Cloud does not offer to scripts, each empty if unknown. Then five for each log: id, task, start, state, and
-- its JSON. Without JSON, what was saved while the attempt ran is removed. Returns 0 if Redis is too full for logs.
local texts, index, sizes, ages = KEYS[1], KEYS[2], KEYS[3], KEYS[4]
local nowMs = redis.call('TIME')[1] * 1000

-- Results come first: logs take a twentieth of the memory at most, and none of its last tenth.
local maxmemory, used = tonumber(ARGV[1]), tonumber(ARGV[2]) or 0
local isFull = (maxmemory or 0) > 0 and used > maxmemory * 0.9
-- A server that does not name its limit has at least the memory in use, and at least the 30 MB of Redis Cloud's smallest plan.
local limit = maxmemory or math.max(used, 30000000)
local mostBytes = LOG_NAMESPACE_BYTES
if limit > 0 then mostBytes = math.min(mostBytes, limit / 20) end

-- An entry is `group \n start \n id`. It stands in the index twice: after `g` as it is, and after `i` with the id first.
local function parts(entry)
  local group, start, id = string.match(entry, '^(.-)\n(.-)\n(.*)$')
  return group, 'i' .. id .. '\n' .. start .. '\n' .. group
end

local function count(entry, group, textBytes, sign)
  local bytes = sign * (textBytes + 4 * #entry + 400)
  if tonumber(redis.call('ZINCRBY', sizes, bytes, group)) <= 0 then redis.call('ZREM', sizes, group) end
  redis.call('HINCRBY', texts, 'bytes', bytes)
end

local function drop(entry)
  local group, byId = parts(entry)
  local textBytes = redis.call('HSTRLEN', texts, entry)
  redis.call('ZREM', index, 'g' .. entry, byId)
  redis.call('ZREM', ages, entry)
  if redis.call('HDEL', texts, entry) == 1 then count(entry, group, textBytes, -1) end
end

-- A Redis that evicts keys may have taken one of the four.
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

for _, entry in ipairs(redis.call('ZRANGEBYSCORE', ages, 0, nowMs - LOG_AGE_MS, 'LIMIT', 0, 500)) do drop(entry) end

-- The group that has most gives up its oldest, so a flood of one task does not push out the one failure of another.
for _ = 1, 2000 do
  if (tonumber(redis.call('HGET', texts, 'bytes')) or 0) <= mostBytes then break end
  local group = redis.call('ZREVRANGE', sizes, 0, 0)[1]
  if not group then break end
  local oldest = redis.call('ZRANGEBYLEX', index, '[g' .. group .. '\n', '(g' .. group .. '\v', 'LIMIT', 0, 1)[1]
  if oldest then drop(string.sub(oldest, 2)) else redis.call('ZREM', sizes, group) end
end

for _, key in ipairs(KEYS) do redis.call('PEXPIRE', key, LOG_AGE_MS) end
return isFull and 0 or 1
