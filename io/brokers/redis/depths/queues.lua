-- The part of `read-depths.lua` for queues. A key that is no list counts as empty, so that it hides no other queue.
--
-- waiting    the number of messages of each queue
-- takenEver  how many messages workers have taken from each so far
-- lists      (queue, list) of the less urgent lists that have messages
-- dead       (queue, number of dead letters) of queues that have any
-- lines      (queue, JSON of a `LinesDepth`) of queues that have lines

--include ../../key-lines/open-lines.lua

local linedQueues, isLined = redis.call('SMEMBERS', prefix .. 'LINED_QUEUES_KEY'), {}
for _, queue in ipairs(linedQueues) do isLined[queue] = true end

local function readLines(queue, unsorted)
  local lines = openLines(prefix, queue, redis.call('HGET', prefix .. 'RULES_KEY', queue), redis.call('TIME'))
  -- These lines are only looked at, so it does not matter by which rules they were sorted.
  lines.isOpen = true
  return lines.addRuleCounts({
    parked = lines.count(), unsorted = unsorted, startable = lines.startsWithin(request.soonMs), merged = lines.state.merged,
    fullKeys = redis.call('ZCARD', lines.base .. 'full'), hasMerged = lines.hasMerged(), isFull = not lines.hasRoom() or nil,
    keyless = redis.call('ZCARD', lines.base .. 'line$') + redis.call('ZCARD', lines.base .. 'line$?'),
  })
end

local function lengthOf(key)
  local length = redis.pcall('LLEN', key)
  return type(length) == 'number' and length or 0
end

local function readQueues(queues)
  local waiting, takenEver, lists, dead = add('waiting', {}), add('takenEver', {}), add('lists', {}), add('dead', {})
  local lines = add('lines', {})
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
    if isLined[queue] then
      local depth = readLines(queue, waiting[q])
      waiting[q] = waiting[q] + depth.parked
      append(lines, queue, cjson.encode(depth))
    end
  end
end
