-- Part of `open-key-queues.lua`: compares the application's own message headers for deduplication (`unique`).
-- Multi-tenant apps carry the tenant in a header, so calls whose headers differ must not share an outcome.
-- `core/traffic/ignored-headers.ts` lists the headers that are not compared.

-- Uses `messages` (`read-message.lua`).
local function openApplicationHeaders(messages)
  local function isProtocolHeader(name)
    return string.find(' PROTOCOL_HEADERS ', ' ' .. name .. ' ', 1, true) ~= nil and not string.find(name, ' ', 1, true)
  end

  local function isIgnoredHeader(name, rule)
    local function normalized(text) return (string.gsub(string.lower(text), '%-', '_')) end
    name = normalized(name)
    for pattern in string.gmatch('IGNORED_HEADERS ' .. normalized(table.concat(rule.ignoreHeaders or {}, ' ')), '%S+') do
      local isPrefix = string.byte(pattern, -1) == 42
      if pattern == (isPrefix and string.sub(name, 1, #pattern - 1) .. '*' or name) then return true end
    end
    return false
  end

  -- Celery keeps an app's stamps in the header `stamps`, and some libraries repeat their headers in `headers`. Inside
  -- those two, a name such as `group` belongs to the application, not to the protocol.
  local function collectHeaders(headers, rule, found, isNested)
    local isIgnored = isNested and {} or rule.isIgnored
    for name, value in pairs(headers) do
      if isIgnored[name] == nil then
        isIgnored[name] = not isNested and isProtocolHeader(tostring(name)) or isIgnoredHeader(tostring(name), rule)
      end
      if (name == 'stamps' or name == 'headers') and type(value) == 'table' then
        if not isIgnored[name] and next(value) then collectHeaders(value, rule, found, true) end
      elseif value ~= cjson.null and not isIgnored[name] then
        found.isDoubtful = found.isDoubtful or messages.isDoubtful(value)
        found[#found + 1] = redis.sha1hex(messages.canonical(value)) .. cjson.encode(tostring(name))
      end
    end
    return found
  end

  -- Returns one line of text for each application header: the digest of its value, and its name as JSON. Nil if the
  -- message has none.
  local function applicationHeadersOf(message, rule)
    rule.isIgnored = rule.isIgnored or {}
    local found = collectHeaders(message.headers, rule, {})
    if found.isDoubtful then
      local isRead, envelope = pcall(messages.decodeExactly, message.text)
      if isRead then found = collectHeaders(envelope.headers, rule, {}) end
    end
    table.sort(found)
    return found[1] and table.concat(found, '\n')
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
