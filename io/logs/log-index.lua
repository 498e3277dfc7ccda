-- Included by each script that changes the logs of a namespace: names their keys, and defines the functions that delete
-- logs while tracking their size.
--
-- KEYS: the texts of the logs (a hash), their index (a lexically sorted set), the bytes of each group, the logs by age.
-- A group is the logs of one task name in one state.

local texts, index, sizes, ages = KEYS[1], KEYS[2], KEYS[3], KEYS[4]
local nowMs = redis.call('TIME')[1] * 1000

-- A log is identified by its entry, `group \n start time \n task id`. The index has each entry twice: with the prefix
-- `g` for finding it by group, and with the prefix `i` and the id first for finding it by id.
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

-- Deletes one batch of the logs that are older than this, and returns how many.
local function dropOlderThan(ageMs)
  local old = redis.call('ZRANGEBYSCORE', ages, 0, nowMs - ageMs, 'LIMIT', 0, 500)
  for _, entry in ipairs(old) do drop(entry) end
  return #old
end
