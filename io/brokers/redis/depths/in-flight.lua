-- Part of `read-depths.lua`: lists the messages that workers have claimed and not yet acknowledged. It adds these fields
-- to the reply:
--
-- - books: a list for each Celery worker's unacked set, the Redis hash of its unacknowledged messages. The list has the
--   set's name, the seconds since the worker last reported, the number of messages, and their tags unless there are too
--   many. The seconds are read only for workers of other clusters, and not while a small fleet is idle.
-- - sharedTags: the tags in the hash that all other workers share.
-- - servedElsewhere: the queues of some messages that workers outside of WorkerPools hold.

-- A call stops after this many tags. More would block all other clients for too long.
local MAX_TAGS = 2500
-- How many messages of workers outside of WorkerPools are read to learn their queues, and how many bytes of large ones.
local MAX_EXTERNAL_READS, MAX_LARGE_EXTERNAL_BYTES, LARGE_MESSAGE_BYTES = 1000, 256 * 1024, 4096

local shared = prefix .. 'unacked'

-- Returns the number of tags that it has read.
local function readUnackedSet(unackedSets, name, count)
  local cluster = string.match(name, '^[^:]*')
  local isForeign = cluster ~= '' and cluster ~= request.cluster
  local reported = isForeign and redis.call('ZSCORE', prefix .. 'unacked_index:' .. name, 'arp:reported')
  local tags = count > 0 and count <= MAX_TAGS and redis.call('HKEYS', shared .. ':' .. name) or {}
  local silentSeconds = reported and string.format('%.0f', redis.call('TIME')[1] - reported) or ''
  unackedSets[#unackedSets + 1] = {name, silentSeconds, count, unpack(tags)}
  return #tags
end

-- Reads the unacked sets of the first pods, and returns the number of those pods.
local function readSetsOfPods(namesByPod)
  local unackedSets, tags = add('books', {}), 0
  for at, names in ipairs(namesByPod) do
    for _, name in ipairs(names) do
      tags = tags + readUnackedSet(unackedSets, name, redis.call('HLEN', shared .. ':' .. name))
    end
    if tags >= MAX_TAGS then return at end
  end
  return #namesByPod
end

local function queueIn(entry)
  -- A pattern that is anchored at the end would be tried at every position.
  local reversed = string.match(string.reverse(string.sub(entry, -1300)), '^%s*%]"([^"]*)"')
  local queue = reversed and string.reverse(reversed)
  if not queue or not string.find(queue, '\\', 1, true) then return queue end
  local isText, name = pcall(cjson.decode, '"' .. queue .. '"')
  return isText and name
end

local function readServedElsewhere(tags)
  local others, known, unread, largeBytes = add('servedElsewhere', {}), {}, MAX_EXTERNAL_READS, 0
  for _, tag in ipairs(tags) do
    if unread > 0 and string.sub(tag, 1, 4) ~= 'arp:' then
      unread = unread - 1
      local bytes = redis.call('HSTRLEN', shared, tag)
      local isLarge = bytes > LARGE_MESSAGE_BYTES
      local queue = (not isLarge or largeBytes < MAX_LARGE_EXTERNAL_BYTES) and queueIn(redis.call('HGET', shared, tag) or '')
      if isLarge then largeBytes = largeBytes + bytes end
      if queue and not known[queue] then known[queue], others[#others + 1] = true, queue end
    end
  end
end

-- Reads these unacked sets and the shared hash, unless they have too many messages. Returns whether it has done so.
local function readAllHeld(names)
  local keys, counts = {shared}, {}
  for at, name in ipairs(names) do keys[at + 1] = shared .. ':' .. name end
  local isAnyHeld, tags = anyOf(keys), 0
  for at, key in ipairs(isAnyHeld and keys or {}) do
    counts[at] = redis.call('HLEN', key)
    tags = tags + counts[at]
  end
  if tags > MAX_TAGS then return false end
  local unackedSets = add('books', {})
  for at, name in ipairs(names) do
    if isAnyHeld then readUnackedSet(unackedSets, name, counts[at + 1]) else unackedSets[at] = {name, '', 0} end
  end
  readServedElsewhere(add('sharedTags', isAnyHeld and redis.call('HKEYS', shared) or {}))
  return true
end
