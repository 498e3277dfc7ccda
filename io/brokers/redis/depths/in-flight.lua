-- Part of `read-depths.lua`: counts the messages that workers have claimed and not yet acknowledged. It adds these
-- fields to the reply, or nothing if there are too many messages to count.
--
-- - taken: for TypeScript workers, tuples of (pod UID, number of the worker process in its pod, queue, count).
-- - servedElsewhere: the queues of some messages that workers outside of WorkerPools hold.
-- - books: a list for each Celery worker's unacked set, the Redis hash of its unacknowledged messages. The list has the
--   set's name, the seconds since the worker last reported, the number of messages, and their tags unless there are too
--   many. The seconds are read only for workers of other clusters, and only while some worker holds a message.

-- Maximum number of tags that one call reads. More would block all other clients for too long.
local MAX_TAGS = 20000
-- If Celery workers hold more messages than this, they are not counted.
local MAX_IN_FLIGHT = 500000
-- How many messages of workers outside of WorkerPools are read to learn their queues, and how many of those may be
-- large.
local MAX_EXTERNAL_READS, MAX_LARGE_EXTERNAL_READS, LARGE_MESSAGE_BYTES = 1000, 8, 4096

local function readUnackedSets(names, counts, tagsLeft)
  local unackedSets, now = add('books', {}), names[1] and redis.call('TIME')[1]
  for at, name in ipairs(names) do
    local count = counts[at]
    local cluster = string.match(name, '^[^:]*')
    local isForeign = cluster ~= '' and cluster ~= request.cluster
    local reported = isForeign and redis.call('ZSCORE', prefix .. 'unacked_index:' .. name, 'arp:reported')
    local set = count > 0 and count <= tagsLeft and redis.call('HKEYS', prefix .. 'unacked:' .. name) or {}
    tagsLeft = tagsLeft - #set
    table.insert(set, 1, count)
    table.insert(set, 1, reported and string.format('%.0f', now - reported) or '')
    table.insert(set, 1, name)
    unackedSets[#unackedSets + 1] = set
  end
end

local function queueIn(entry)
  local queue = string.match(string.sub(entry, -1300), '"([^"]*)"%]%s*$')
  if not queue or not string.find(queue, '\\', 1, true) then return queue end
  local isText, name = pcall(cjson.decode, '"' .. queue .. '"')
  return isText and name
end

local function readSharedRecord(inFlight)
  local taken, others = add('taken', {}), add('servedElsewhere', {})
  local counts, owners, known, unread, longUnread = {}, {}, {}, MAX_EXTERNAL_READS, MAX_LARGE_EXTERNAL_READS
  for _, tag in ipairs(redis.call('HKEYS', inFlight)) do
    local owner = string.match(tag, '^arp:([^:]+:.+):[^:]*$')
    if owner then
      if not counts[owner] then owners[#owners + 1] = owner end
      counts[owner] = (counts[owner] or 0) + 1
    elseif unread > 0 and string.sub(tag, 1, 4) ~= 'arp:' then
      unread = unread - 1
      local isLong = redis.call('HSTRLEN', inFlight, tag) > LARGE_MESSAGE_BYTES
      if isLong then longUnread = longUnread - 1 end
      local queue = (not isLong or longUnread >= 0) and queueIn(redis.call('HGET', inFlight, tag))
      if queue and not known[queue] then known[queue], others[#others + 1] = true, queue end
    end
  end
  for _, owner in ipairs(owners) do
    local uid, n, queue = string.match(owner, '^([^:]*)%.(%d+):(.*)$')
    if uid then append(taken, uid, n, queue, counts[owner]) end
  end
end

local function isAnyHeld(names)
  local keys = {prefix .. 'unacked'}
  for at, name in ipairs(names) do keys[at + 1] = prefix .. 'unacked:' .. name end
  return anyOf(keys)
end

local function readHeld()
  local names, held = redis.call('HKEYS', prefix .. 'arp:books'), 0
  if not isAnyHeld(names) then
    local unackedSets = add('books', {})
    for at, name in ipairs(names) do unackedSets[at] = {name, '', 0} end
    add('taken', {})
    return
  end
  local tagsLeft = MAX_TAGS - redis.call('HLEN', prefix .. 'unacked')
  local counts = {}
  for at, name in ipairs(names) do
    counts[at] = redis.call('HLEN', prefix .. 'unacked:' .. name)
    held = held + counts[at]
  end
  if tagsLeft < 0 or held > MAX_IN_FLIGHT then return end
  readUnackedSets(names, counts, tagsLeft)
  readSharedRecord(prefix .. 'unacked')
end
