-- Part of `open-key-queues.lua`: finds the calls that an incoming message is merged with under `unique`. Calls that are
-- merged form a deduplication group (`unique.lua`). Equal calls share a group only if the headers that the application
-- has set are equal too.
--
-- - separated: a hash, task name → `<count> <header>`. It shows why deduplication has no effect: how many equal calls
--   of the task were not merged since its last merge, and which header differed.

-- Uses `store` (`store.lua`), `encodings` (`key-encodings.lua`), `appHeaders` (`application-headers.lua`), `exclusions`
-- (`exclusion-groups.lua`) and `dedup` (`unique.lua`). Adds the methods for scripts to `keyQueues`.
local function openGroupFinder(keyQueues, store, encodings, appHeaders, exclusions, dedup)
  local call = redis.call
  local base, state, digits = store.base, store.state, store.digits

  local separated = base .. 'separated'
  local SEPARATED_SECONDS = 86400

  local function recordSeparated(task, header)
    if not header then return end
    local count = tonumber(string.match(call('HGET', separated, task) or '0', '^%d+')) + 1
    call('HSET', separated, task, digits(count) .. ' ' .. string.sub(header, 1, 200))
    call('EXPIRE', separated, SEPARATED_SECONDS)
  end

  -- Whether a message continues the group's running call (its primary), as a retry or as a task of its `self.replace`.
  -- The headers of such a message may differ from those of the group.
  local function continues(group, message)
    local primary = group and group.running
    if not primary then return false end
    return primary.id == message.id and message.isRetry or dedup.isPartOfReplacement(group, message)
  end

  local function firstNameInUse(names)
    for _, name in ipairs(names) do
      local group = dedup.groupOf(name)
      if group or exclusions.hasExclusionGroup(name) then return name, group end
    end
    return names[1]
  end

  -- The first of several equal calls is stored under a name that does not depend on its headers.
  local function findAmongEqualCalls(message, names, headers)
    local exclusion, group = firstNameInUse(names)
    local hasExclusion = exclusions.hasExclusionGroup(exclusion)
    if not (group or hasExclusion) then return exclusion, nil, {headers = headers} end
    local owner = hasExclusion and exclusions.headOf(exclusion) or exclusion
    local ownerGroup = owner == exclusion and group or dedup.groupOf(owner)
    if continues(ownerGroup, message) then return owner, ownerGroup end
    if group and group.headers == headers then return exclusion, group end
    local name = redis.sha1hex(exclusion .. (headers or ''))
    local header = ownerGroup and appHeaders.differingHeader(ownerGroup.headers, headers)
    return name, dedup.groupOf(name), {headers = headers, family = exclusion, separatedBy = header}
  end

  -- With `strictOrder` every message has a group, so that its key waits for its retries. A call that is not unique is
  -- alone in its group.
  local function findInStrictOrder(message, key, names, headers)
    local exclusion = redis.sha1hex('order' .. encodings.plainKeyOf(key))
    local owner = exclusions.headOf(exclusion)
    local ownerGroup = dedup.groupOf(owner)
    if continues(ownerGroup, message) and not ownerGroup.running.isReplaced then return owner, ownerGroup end
    local fields = {headers = headers, family = exclusion, isOrdered = true}
    if not names then return redis.sha1hex(exclusion .. digits(store.nextNumber())), nil, fields end
    fields.sharedName = names[1]
    if ownerGroup and ownerGroup.sharedName == names[1] then
      fields.separatedBy = appHeaders.differingHeader(ownerGroup.headers, headers)
    end
    for at, name in ipairs(names) do names[at] = headers and redis.sha1hex(name .. headers) or name end
    local name, group = firstNameInUse(names)
    -- A group that was created before `strictOrder` was set has no headers in its name.
    if group and group.headers ~= headers then name, group = firstNameInUse({redis.sha1hex(name)}) end
    return name, group, fields
  end

  -- Returns the name of the group, the group if it exists, and the fields for a new one. `names` is the result of
  -- `callNamesOf`.
  local function findGroup(message, key, names, rule, isOrdered)
    local headers = names and appHeaders.applicationHeadersOf(message, rule)
    if isOrdered then return findInStrictOrder(message, key, names, headers) end
    if names then return findAmongEqualCalls(message, names, headers) end
  end

  -- Creates a group without storing it. If the first group of its exclusion group was alone so far, that one becomes
  -- the owner.
  local function newGroup(key, fields, task)
    local first = not fields.isOrdered and fields.family and not exclusions.hasExclusionGroup(fields.family)
      and dedup.groupOf(fields.family)
    if first then
      exclusions.updateExclusionGroup(fields.family, fields.family, '+inf')
      if first.waiting then keyQueues.restore(first.waiting.mark) end
      dedup.settleGroup(fields.family, first)
    end
    recordSeparated(task, fields.separatedBy)
    return {key = key, headers = fields.headers, family = fields.family, isOrdered = fields.isOrdered, sharedName = fields.sharedName}
  end

  -- Adds the counters to a `KeyQueuesReading` that reveal a misconfigured rule: missing keys, and calls that headers
  -- kept separate.
  function keyQueues.addRuleCounts(reading)
    reading.keyed, reading.missingKey = state.keyed > 0 and state.keyed or nil, state.missingKey > 0 and state.missingKey or nil
    local all = call('HGETALL', separated)
    for at = 1, #all, 2 do
      local count, header = string.match(all[at + 1], '^(%d+) (.*)')
      reading.separatedByHeader = reading.separatedByHeader or {}
      reading.separatedByHeader[all[at]] = {header = header, calls = tonumber(count)}
    end
    return reading
  end

  return {separatedKey = separated, continues = continues, findGroup = findGroup, newGroup = newGroup}
end
