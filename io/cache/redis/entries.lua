-- Included by the scripts of the task result cache: names the keys of one namespace's cache, and defines the functions
-- that read, use and delete its entries.
--
-- KEYS: all of `cacheKeys` in `cache-scripts.ts`, which describes them, in its order.

local entries, results, used, usedLarge, ends, sums, folders, sharers, newest = unpack(KEYS)
local time = redis.call('TIME')
local now = time[1] * 1000 + math.floor(time[2] / 1000)

local function read(key)
  local text = redis.call('HGET', entries, key)
  if not text then return nil end
  local at, expires, bytes, large, folder = string.match(text, '^(%d+) (%d+) (%d+) (%d+) (%S*) ')
  return {text = text, at = tonumber(at), expires = tonumber(expires), bytes = bytes, large = large, folder = folder}
end

-- Makes an entry the most recently used one.
local function use(key, folder)
  local number = redis.call('HINCRBY', sums, 'uses', 1)
  redis.call('ZADD', used, number, key)
  if folder ~= '' then redis.call('ZADD', usedLarge, number, key) end
end

-- `sharers` has a member `<folder> <bytes> <cache key>` for each entry whose result is a large value, stored outside
-- Redis. Returns the members that start with the given folder, or folder and size.
local function sharing(start, maxCount)
  return redis.call('ZRANGEBYLEX', sharers, '[' .. start .. ' ', '(' .. start .. '!', 'LIMIT', 0, maxCount)
end

-- Returns the field of `newest` for an entry's origin.
local function taskIn(text)
  return string.match(text, '({"task":.-),"workflow":') or ''
end

-- Deletes an entry. Returns 1 if it existed, and otherwise 0.
local function drop(key)
  local entry = read(key)
  for _, set in ipairs({used, usedLarge, ends}) do redis.call('ZREM', set, key) end
  if not entry then return 0 end
  redis.call('HDEL', entries, key)
  redis.call('HDEL', results, key)
  local task = taskIn(entry.text)
  if redis.call('HGET', newest, task) == key then redis.call('HDEL', newest, task) end
  redis.call('HINCRBY', sums, 'bytes', '-' .. entry.bytes)
  if entry.folder ~= '' then
    local value = entry.folder .. ' ' .. entry.large
    redis.call('ZREM', sharers, value .. ' ' .. key)
    if entry.large ~= '0' and #sharing(value, 1) == 0 then redis.call('HINCRBY', sums, 'large', '-' .. entry.large) end
    if #sharing(entry.folder, 1) == 0 then redis.call('HDEL', folders, entry.folder) end
  end
  return 1
end
