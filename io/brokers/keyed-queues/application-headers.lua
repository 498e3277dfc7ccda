-- Part of `open-key-queues.lua`: compares the application's own message headers for deduplication (`unique`).
-- Multi-tenant apps carry the tenant in a header, so calls whose headers differ must not share an outcome.
-- `core/queues/traffic/ignored-headers.ts` has the rule, which the result cache applies too.

-- Uses `messages` (`read-message.lua`).
local function openApplicationHeaders(messages)
  local function isListed(list, name)
    return string.find(list, ' ' .. name .. ' ', 1, true) ~= nil and not string.find(name, ' ', 1, true)
  end

  local function normalized(text) return (string.gsub(string.lower(text), '%-', '_')) end

  -- `name` is normalized.
  local function isIgnoredHeader(name, rule)
    if not rule.ignored then
      rule.ignored, rule.prefixes = ' IGNORED_HEADERS ' .. normalized(table.concat(rule.ignoreHeaders or {}, ' ')) .. ' ', {}
      for prefix in string.gmatch(rule.ignored, ' (%S*)%*') do rule.prefixes[#rule.prefixes + 1] = prefix end
    end
    for _, prefix in ipairs(rule.prefixes) do
      if string.find(name, prefix, 1, true) == 1 then return true end
    end
    return isListed(rule.ignored, name)
  end

  -- How a header is compared: `Ignored`, `Nesting`, `Context` or `Plain`.
  local function kindOf(name, rule)
    local normal = normalized(name)
    return isIgnoredHeader(normal, rule) and 'Ignored' or isListed(' NESTING_HEADERS ', name) and 'Nesting'
      or isListed(' CONTEXT_HEADERS ', normal) and 'Context' or 'Plain'
  end

  local function isObject(value) return type(value) == 'table' and value[1] == nil end
  local function trimmed(text) return string.match(text, '^%s*(.*%S)') or '' end

  -- Adds the lines for one header to the set `found.lines`.
  local function collectHeader(name, value, rule, found)
    -- Celery sends empty `stamps` with every message, and `kindOf` would parse the ignored headers for them alone.
    if value == cjson.null or name == 'stamps' and type(value) == 'table' and next(value) == nil then return end
    local kind = rule.kinds[name] or kindOf(name, rule)
    rule.kinds[name] = kind
    if kind == 'Ignored' then return end
    if kind ~= 'Plain' and isObject(value) then
      for inner, each in pairs(value) do collectHeader(kind == 'Context' and name .. '.' .. inner or inner, each, rule, found) end
    elseif kind == 'Context' and type(value) == 'string' then
      for member, text in string.gmatch(value .. ',', '([^,=]*)=?([^,]*),') do
        member, text = trimmed(member), trimmed(text)
        if member ~= '' or text ~= '' then collectHeader(name .. '.' .. member, text, rule, found) end
      end
    elseif not (found.isMarked and type(value) == 'string') then
      found.isDoubtful = found.isDoubtful or messages.isDoubtful(value)
      found.mayHaveFloats = found.mayHaveFloats or type(value) ~= 'string'
      found.lines[redis.sha1hex(messages.canonical(value)) .. cjson.encode(name)] = true
    end
  end

  local isProtocol = setmetatable({}, {__index = function(known, name)
    known[name] = isListed(' PROTOCOL_HEADERS ', tostring(name))
    return known[name]
  end})

  local function collectHeaders(headers, rule, found)
    for name, value in pairs(headers) do
      if not isProtocol[name] then collectHeader(tostring(name), value, rule, found) end
    end
    return found
  end

  -- Adds a line that says where the compared arguments, or the rule's key, have whole floats. It names no header. The
  -- name of a group does not tell `1.0` from `1`, because Redis has groups under such names.
  local function collectFloats(message, rule, lines)
    local marked = messages.withMarkedFloats(message)
    rule.paths = rule.paths or {rule.key, unpack(rule.fallbackKeys or {})}
    for _, path in ipairs(rule.paths) do
      if path[1] == 'headers' then marked = messages.withMarkedFloats(marked or message, true) or marked end
    end
    if not marked then return end
    local read = rule.key and messages.firstValueOf or messages.allArgumentsOf
    local value = read(message, rule)
    local text = type(value) ~= 'string' and messages.canonical(read(marked, rule))
    if text and text ~= messages.canonical(value) then lines[redis.sha1hex(text) .. 'false'] = true end
  end

  -- Whether the value has an object with several keys, apart from `unordered`. A task gets a typed value of kombu, such as
  -- a date, without the object around it.
  local function hasKeyOrder(value, unordered)
    if type(value) ~= 'table' then return false end
    if value.__type__ and value.__value__ then return hasKeyOrder(value.__value__) end
    if value ~= unordered and value[1] == nil and next(value, (next(value))) ~= nil then return true end
    for _, each in pairs(value) do
      if hasKeyOrder(each) then return true end
    end
    return false
  end

  -- Appends the keys of a value from `withKeyPositions` in their order. Those of `unordered` are sorted by name.
  local function listKeys(value, keys, unordered)
    if type(value) ~= 'table' then return keys end
    local names = {}
    for name in pairs(value) do
      if type(name) == 'string' and value['\2' .. name] then names[#names + 1] = name end
    end
    table.sort(names, value ~= unordered and function(one, other) return value['\2' .. one] < value['\2' .. other] end or nil)
    for _, name in ipairs(names) do
      keys[#keys + 1] = cjson.encode(name)
      listKeys(value[name], keys)
    end
    for _, each in ipairs(value) do listKeys(each, keys) end
    return keys
  end

  -- Adds a line with the order of keys within the compared arguments, or the rule's key, because a task can see that
  -- order. It names no header. The order of keyword arguments does not count.
  local function collectKeyOrder(message, rule, lines)
    local read = rule.key and messages.firstValueOf or messages.allArgumentsOf
    local value = read(message, rule)
    local isOrdered = rule.key and hasKeyOrder(value)
      or not rule.key and (hasKeyOrder(value.args) or hasKeyOrder(value.kwargs, value.kwargs))
    if not (isOrdered and message.body) then return end
    value = read(messages.withKeyPositions(message), rule)
    local keys = rule.key and listKeys(value, {}) or listKeys(value.kwargs, listKeys(value.args, {}), value.kwargs)
    lines[redis.sha1hex('order' .. table.concat(keys)) .. 'false'] = true
  end

  -- Returns one line of text for each application header: the digest of its value, and its name as JSON. Whole floats
  -- and the order of keys add further lines. Nil if there is none.
  local function applicationHeadersOf(message, rule)
    rule.kinds = rule.kinds or {}
    local found = collectHeaders(message.headers, rule, {lines = {}})
    if found.isDoubtful then
      local isRead, envelope = pcall(messages.decodeExactly, message.text)
      if isRead then found = collectHeaders(envelope.headers, rule, {lines = {}}) end
    end
    if found.mayHaveFloats then
      local isRead, marked = pcall(messages.withMarkedFloats, message, true)
      if isRead and marked then collectHeaders(marked.headers, rule, {lines = found.lines, isMarked = true}) end
    end
    pcall(collectFloats, message, rule, found.lines)
    pcall(collectKeyOrder, message, rule, found.lines)
    -- A task with a batch size takes a list for one item, unless it is a map's batch. This line names no header either.
    if message.task and message.headers['BATCH_HEADER'] == message.task then found.lines[redis.sha1hex('batch') .. 'false'] = true end
    if next(found.lines) == nil then return end
    local lines = {}
    for line in pairs(found.lines) do lines[#lines + 1] = line end
    table.sort(lines)
    return table.concat(lines, '\n')
  end

  -- Returns the name of a header in which two results of `applicationHeadersOf` differ. It picks the first by name, so
  -- that status is stable.
  local function differingHeader(one, other)
    local first
    for _, pair in ipairs({{one or '', other or ''}, {other or '', one or ''}}) do
      for line in string.gmatch(pair[1], '[^\n]+') do
        local name = not string.find(pair[2], line, 1, true) and cjson.decode(string.sub(line, 41))
        if name and (not first or name < first) then first = name end
      end
    end
    return first
  end

  return {applicationHeadersOf = applicationHeadersOf, differingHeader = differingHeader}
end
