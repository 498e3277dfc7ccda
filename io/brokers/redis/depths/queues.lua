-- Part of `read-depths.lua`: reads the depth of each queue. A key that is not a list counts as empty, so that it does
-- not fail the reading of other queues. It adds these fields to the reply:
--
-- - waiting: the number of waiting messages of each queue.
-- - takenEver: how many messages workers have claimed from each queue so far.
-- - lists: pairs of (queue, Redis list), for each list of a lower priority that has messages.
-- - dead: pairs of (queue, number of dead letters), for each queue that has any.
-- - lines: pairs of (queue, `KeyQueuesDepth` as JSON), for each queue whose messages wait in per-key queues, as they do
--   with `perKey` or `unique`.

--include ../../keyed-queues/open-key-queues.lua

local keyedQueues, isKeyed = redis.call('SMEMBERS', prefix .. 'KEYED_QUEUES_KEY'), {}
for _, queue in ipairs(keyedQueues) do isKeyed[queue] = true end

local function readKeyQueues(queue, unsorted)
  local keyQueues = openKeyQueues(prefix, queue, redis.call('HGET', prefix .. 'RULES_KEY', queue), redis.call('TIME'))
  -- The per-key queues are only read here, so it does not matter under which rules their messages were parked.
  keyQueues.isOpen = true
  return keyQueues.addRuleCounts({
    parked = keyQueues.count(), unsorted = unsorted, startable = keyQueues.startsWithin(request.soonMs), merged = keyQueues.state.merged,
    fullKeys = redis.call('ZCARD', keyQueues.base .. 'full'), hasMerged = keyQueues.hasMerged(),
    isFull = not keyQueues.hasCapacity() or nil,
    keyless = redis.call('ZCARD', keyQueues.base .. 'line$') + redis.call('ZCARD', keyQueues.base .. 'line$?'),
  })
end

local function lengthOf(key)
  local length = redis.pcall('LLEN', key)
  return type(length) == 'number' and length or 0
end

local function readQueues(queues)
  local waiting, takenEver, lists, dead = add('waiting', {}), add('takenEver', {}), add('lists', {}), add('dead', {})
  local keyQueueDepths = add('lines', {})
  local totals = #queues > 0 and redis.call('HMGET', prefix .. 'arp:traffic:taken', unpack(queues))
  local keysByQueue, allKeys = {}, {}
  for q, queue in ipairs(queues) do
    local keys = {prefix .. 'arp:dead:' .. queue, prefix .. queue}
    for s, step in ipairs(request.steps) do keys[s + 2] = keys[2] .. step end
    keysByQueue[q] = keys
    for _, key in ipairs(keys) do allKeys[#allKeys + 1] = key end
  end
  local areAllEmpty = #queues > 1 and not anyOf(allKeys)
  for q, queue in ipairs(queues) do
    local keys = keysByQueue[q]
    waiting[q], takenEver[q] = 0, tonumber(totals[q] or '0')
    for k = 1, not areAllEmpty and anyOf(keys) and #keys or 0 do
      local count = lengthOf(keys[k])
      if k > 1 then waiting[q] = waiting[q] + count end
      if k == 1 and count > 0 then append(dead, queue, count) end
      if k > 2 and count > 0 then append(lists, queue, keys[k]) end
    end
    if isKeyed[queue] then
      local depth = readKeyQueues(queue, waiting[q])
      waiting[q] = waiting[q] + depth.parked
      append(keyQueueDepths, queue, cjson.encode(depth))
    end
  end
end
