-- Read-only helpers for the scripts that show users the messages that wait (are parked) in the per-key queues of a
-- TaskQueue. They page through the messages, and explain what each one waits for: its key's limits, an equal call, a
-- debounce or an eta.

--include open-key-queues.lua

local function openParked(prefix, queue)
  local call, format, RANK = redis.call, string.format, 2 ^ 44
  local MAX_WORKERS, MAX_HOLDERS, MAX_SHOWN_HOLDERS = 500, 2000, 10
  local rule, time = call('HGET', prefix .. 'RULES_KEY', queue), call('TIME')
  local keyQueues = openKeyQueues(prefix, queue, rule, time)
  local base, nowUs = keyQueues.base, time[1] * 1000000 + time[2]
  local maxInFlight, intervalUs = string.match(rule or '', '^%d+ %d+ %d+ %d+ %d+ %d (%d+) (%d+)')
  maxInFlight, intervalUs = tonumber(maxInFlight or 0), tonumber(intervalUs or 0)
  local parked = {keyQueues = keyQueues, hasRules = hasKeyRules(rule)}

  -- Returns the next entry ids after a score, all of one priority rank, whose arrival numbers are above `low` and at
  -- most `high`. Each id is followed by its score.
  function parked.entryIdsAfter(score, low, high, maxEntries)
    while true do
      local first = call('ZRANGEBYSCORE', base .. 'order', format('(%d', score), '+inf', 'WITHSCORES', 'LIMIT', 0, 1)
      if not first[1] then return {} end
      local start = first[2] - first[2] % RANK
      local from, to = format('(%d', math.max(score, start + low)), format('%d', start + high)
      local entryIds = call('ZRANGEBYSCORE', base .. 'order', from, to, 'WITHSCORES', 'LIMIT', 0, maxEntries)
      if entryIds[1] then return entryIds end
      score = start + RANK - 1
    end
  end

  -- Returns the ids of the tasks that hold permits, by key, and the names of their deduplication groups.
  function parked.readHolders()
    local idsByKey, groupNames, count = {}, {}, 0
    for _, worker in ipairs(call('ZRANGE', base .. 'workers', 0, MAX_WORKERS - 1)) do
      if count >= MAX_HOLDERS then break end
      for _, permit in ipairs(call('HVALS', base .. 'places$' .. worker)) do
        local key, attempt, name = unpack(cjson.decode(permit))
        key = keyQueues.plainKeyOf(key)
        idsByKey[key] = idsByKey[key] or {}
        table.insert(idsByKey[key], string.match(attempt, '^(.*)%.%d+$') or '')
        if type(name) == 'string' then groupNames[#groupNames + 1] = name end
        count = count + 1
      end
    end
    return idsByKey, groupNames
  end

  local holdersByKey
  local function holdersOf(key)
    holdersByKey = holdersByKey or parked.readHolders()
    local ids = holdersByKey[keyQueues.plainKeyOf(key)]
    return ids and {unpack(ids, 1, math.min(#ids, MAX_SHOWN_HOLDERS))}
  end

  local function factsInKeyQueue(key, ahead)
    local running = keyQueues.runningOf(key)
    local facts = {reason = 'Turn', ahead = ahead, running = running}
    if keyQueues.paceOf(key) then
      facts.reason, facts.soonestMs = 'Throttled', keyQueues.paceOf(key).waitMs()
      return facts
    end
    if key == '' then return facts end
    local startUs = intervalUs > 0 and keyQueues.lastStartOf(key) + intervalUs or 0
    if maxInFlight > 0 and running >= maxInFlight then
      facts.reason, facts.maxInFlight, facts.holders = 'MaxInFlight', maxInFlight, holdersOf(key)
    elseif startUs > nowUs then
      facts.reason, facts.soonestMs = 'RateLimit', (startUs - nowUs + ahead * intervalUs) / 1000
    end
    return facts
  end

  local function factsInExclusionGroup(entry, group)
    local set = base .. 'family$' .. (group.family or entry.call)
    local owner = cjson.decode(call('HGET', base .. 'calls', call('ZRANGE', set, 0, 0)[1] or '') or '{}')
    local id = owner.running and owner.running.id or owner.waiting and string.match(owner.waiting.mark, '^[^\n]*')
    if not group.isOrdered then return {reason = 'EqualTask', survivor = id} end
    local facts = factsInKeyQueue(entry.key, math.max(0, (call('ZRANK', set, entry.call) or 0) - (owner.running and 1 or 0)))
    if facts.reason == 'Turn' and owner.running then facts.reason, facts.survivor = 'StrictOrder', id end
    return facts
  end

  local function factsInDedupGroup(entry)
    local group = cjson.decode(entry.call and call('HGET', base .. 'calls', entry.call) or '{}')
    local waiting, running = group.waiting, group.running
    local waitsOnlyForKey = not entry.call or waiting and waiting.mark == entry.id and (waiting.isLined or waiting.isAside)
    if waitsOnlyForKey and call('ZSCORE', base .. 'aside', entry.id) then return {reason = 'Suspended'} end
    local function has(primary) return primary and call('ZSCORE', base .. 'merged$' .. primary.merged, entry.id) end
    if waiting and waiting.mark == entry.id then
      local inMs = waiting.dueAt - nowUs / 1000
      if running then return {reason = 'EqualTask', survivor = running.id} end
      if inMs <= 0 and not call('ZSCORE', base .. 'timers', entry.call) then return factsInExclusionGroup(entry, group) end
      return {reason = waiting.eta and 'Eta' or 'Debounce', soonestMs = inMs}
    end
    if has(waiting) then return {reason = 'Merged', survivor = string.match(waiting.mark, '^[^\n]*')} end
    return has(running) and {reason = 'Merged', survivor = running.id} or {reason = 'Outcome'}
  end

  -- Returns what a message waits for, as `ParkedFacts` in JSON.
  function parked.factsOf(entry)
    local ahead = call('ZRANK', base .. 'line$' .. entry.key, entry.id)
    local facts = ahead and factsInKeyQueue(entry.key, ahead) or factsInDedupGroup(entry)
    facts.key = keyQueues.plainKeyOf(entry.key)
    return cjson.encode(facts)
  end

  return parked
end
