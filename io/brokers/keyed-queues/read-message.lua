-- Part of `open-key-queues.lua`: parses a Celery message inside Redis, to find its `perKey` key and the canonical form
-- of its arguments, by which `unique` recognizes equal calls. It also has helpers that edit a header in the message's
-- JSON.

-- Uses `store` (`store.lua`).
local function openMessageReader(store)
  local format = string.format
  local NO_KEY, UNREADABLE = store.NO_KEY, store.UNREADABLE

  -- Decoding blocks Redis, so the arguments of a larger message count as unreadable.
  local MAX_BODY_BYTES = 1024 * 1024
  local MAX_KEY_BYTES = 200
  local LONG_NUMBER = string.rep('%d', 16)

  local sixBits
  local threeBytes = setmetatable({}, {__index = function(known, four)
    local a, b, c, d = string.byte(four, 1, 4)
    local bits = sixBits[a] * 262144 + sixBits[b] * 4096 + sixBits[c] * 64 + sixBits[d]
    local bytes = string.char(math.floor(bits / 65536), math.floor(bits / 256) % 256, bits % 256)
    known[four] = d == 61 and string.sub(bytes, 1, c == 61 and 1 or 2) or bytes
    return known[four]
  end})

  -- The body of a task that is in no canvas ends with an empty `embed`, which is often longer than its arguments. This
  -- maps the last 80 characters of such a body in base64 to a shorter text that completes the JSON.
  local SHORT_ENDINGS = {EMPTY_EMBED_ENDINGS}

  local function fromBase64(text)
    if not sixBits then
      sixBits = {[43] = 62, [47] = 63, [61] = 0}
      for at = 0, 25 do sixBits[65 + at], sixBits[97 + at] = at, 26 + at end
      for at = 0, 9 do sixBits[48 + at] = 52 + at end
    end
    local ending = #text % 4 == 0 and SHORT_ENDINGS[string.sub(text, -80)]
    return string.gsub(ending and string.sub(text, 1, -81) or text, '....', threeBytes) .. (ending or '')
  end

  -- Decodes JSON without loss. cjson rounds long integers and reads `[]` like `{}`, so both become strings that start
  -- with the byte 1.
  local function decodeExactly(text)
    if not (string.find(text, LONG_NUMBER) or string.find(text, '[]', 3, true)) then return cjson.decode(text) end
    local function long(number) return #number > 15 and string.find(number, '^%-?%d+$') and '"\\u0001' .. number .. '"' end
    local unquoted = string.gsub(text, '\\[\\"]', {['\\\\'] = '\\u005c', ['\\"'] = '\\u0022'})
    return cjson.decode((string.gsub(unquoted, '([^"]*)("?[^"]*"?)', function(between, quoted)
      return string.gsub(string.gsub(between, '[-+.%deE]+', long), '%[%]', '"\\u0001[]"') .. quoted
    end)))
  end

  -- Returns the same string for equal values, whichever client wrote them and in whatever order of keys.
  local function canonical(value)
    local kind = type(value)
    if kind == 'number' then return format(value % 1 == 0 and math.abs(value) < 1e17 and '%.0f' or '%.17g', value) end
    if kind == 'string' and string.byte(value) == 1 then return string.sub(value, 2) end
    if kind ~= 'table' then return cjson.encode(value) end
    if next(value) == nil then return '{}' end
    local parts = {}
    for name, each in pairs(value) do
      if type(name) == 'number' then parts[name] = canonical(each) else parts[#parts + 1] = cjson.encode(name) .. ':' .. canonical(each) end
    end
    if value[1] ~= nil then return '[' .. table.concat(parts, ',') .. ']' end
    table.sort(parts)
    return '{' .. table.concat(parts, ',') .. '}'
  end

  -- The same for the result of `allArgumentsOf`, whose two fields need no sorting.
  local function canonicalArguments(all) return '{"args":' .. canonical(all.args) .. ',"kwargs":' .. canonical(all.kwargs) .. '}' end

  -- cjson reads `1.0` like `1`, but a Python task does not. Returns the JSON with each whole float replaced by 0.5, so
  -- that the two readings together tell them apart. Nil if it has none. A replacement within a string does no harm.
  local function markWholeFloats(text)
    if not (string.find(text, '%.0+[%s,%]}]') or string.find(text, '[eE][-+]?%d+[%s,%]}]')) then return end
    local marked = string.gsub(text, '%f[%w.]%d+[.eE][-+.%deE]*%f[%s,%]}]', function(number)
      return (tonumber(number) or 0.5) % 1 == 0 and '0.5'
    end)
    return marked ~= text and marked or nil
  end

  local function tableIn(value) return type(value) == 'table' and value or {} end

  -- Whether `decodeExactly`, which takes several times as long, may read this value differently.
  local function isDoubtful(value)
    if type(value) ~= 'table' then return type(value) == 'number' and math.abs(value) >= 1e14 end
    for _, each in pairs(value) do
      if isDoubtful(each) then return true end
    end
    return next(value) == nil
  end

  -- Returns the message's `args` and `kwargs`. Raises an error if they cannot be read.
  local function argumentsOf(message, decode)
    if message[decode] then return message[decode] end
    local envelope = message.envelope
    assert(envelope['content-type'] == 'application/json' and type(message.headers.compression) ~= 'string')
    assert(#envelope.body <= MAX_BODY_BYTES * 4 / 3)
    message.body = message.body or tableIn(envelope.properties).body_encoding == 'base64' and fromBase64(envelope.body) or envelope.body
    local body = decode(message.body)
    message[decode] = {args = tableIn(body[1] or body.args), kwargs = tableIn(body[2] or body.kwargs)}
    return message[decode]
  end

  local function allArgumentsOf(message)
    local all = argumentsOf(message, cjson.decode)
    local isExact = not (next(all.args) and isDoubtful(all.args) or next(all.kwargs) and isDoubtful(all.kwargs))
    return isExact and all or argumentsOf(message, decodeExactly)
  end

  -- Returns the value at a key path, or nil if there is none. Raises an error if that cannot be determined.
  local function valueAt(message, path, isExact)
    local value = message.task
    if path[1] == 'headers' then value = isExact and tableIn(decodeExactly(message.text).headers) or message.headers end
    if path[1] == 'args' or path[1] == 'kwargs' then value = argumentsOf(message, isExact and decodeExactly or cjson.decode)[path[1]] end
    for at = 2, #path do
      local step, within = path[at], tableIn(value)
      value = within[type(step) == 'number' and (step < 0 and #within + 1 + step or step + 1) or step]
      -- A large value is stored outside the message, so it cannot be read here.
      assert(type(value) ~= 'table' or not value['MARK_KEY'])
    end
    if not isExact and isDoubtful(value) then return valueAt(message, path, true) end
    if value ~= cjson.null then return value end
  end

  -- Returns the value at the first of a rule's paths that has one. Raises an error if none has one and a path cannot be
  -- read.
  local function firstValueOf(message, rule)
    if not rule.fallbackKeys then return valueAt(message, rule.key) end
    local isReadable = true
    for _, path in ipairs({rule.key, unpack(rule.fallbackKeys)}) do
      local isRead, value = pcall(valueAt, message, path)
      if isRead and value ~= nil then return value end
      isReadable = isReadable and isRead
    end
    assert(isReadable)
  end

  -- Returns the message with its whole floats marked (`markWholeFloats`): those of its headers, or else those of the
  -- arguments that were read. Nil if there are none.
  local function withMarkedFloats(message, inHeaders)
    local marked = markWholeFloats(inHeaders and message.text or message.body or '')
    if not marked then return end
    local copy = {text = message.text, envelope = message.envelope, headers = message.headers, task = message.task, body = message.body}
    if inHeaders then copy.text, copy.headers = marked, decodeExactly(marked).headers else copy.body = marked end
    return copy
  end

  -- cjson loses the order of keys. Returns the message with a further member before each key of its body, whose name is
  -- the byte 2 and that key, and whose value is the key's position.
  local function withKeyPositions(message)
    local position = 0
    local unquoted = string.gsub(message.body, '\\[\\"]', {['\\\\'] = '\\u005c', ['\\"'] = '\\u0022'})
    local body = string.gsub(unquoted, '"([^"]*)"(%s*:?)', function(name, after)
      position = position + 1
      return string.byte(after, -1) == 58 and '"\\u0002' .. name .. '":' .. position .. ',"' .. name .. '":'
    end)
    return {text = message.text, envelope = message.envelope, headers = message.headers, task = message.task, body = body}
  end

  local function textOf(value) return type(value) == 'string' and string.byte(value) ~= 1 and value or canonical(value) end

  local function keyOf(message, rule)
    if not rule.key then return NO_KEY end
    local isRead, value = pcall(firstValueOf, message, rule)
    if not isRead or not message.envelope.body then return UNREADABLE end
    if value == nil then return NO_KEY end
    local text = textOf(value)
    if #text <= MAX_KEY_BYTES then return '=' .. text end
    -- A long key is truncated and gets a digest. The cut must not split a UTF-8 character.
    return '=' .. string.gsub(string.sub(text, 1, MAX_KEY_BYTES / 2), '[\192-\255][\128-\191]*$', '') .. '…' .. redis.sha1hex(text)
  end

--include ../iso-time.lua

  -- Returns the eta on the clock of this server.
  local clockOffsetMs
  local function etaOf(headers)
    local etaMs = isoTimeMs(headers.eta)
    if not etaMs then return nil end
    clockOffsetMs = clockOffsetMs or tonumber(redis.call('GET', store.prefix .. 'CLOCK_OFFSET_KEY')) or 0
    return etaMs + clockOffsetMs
  end

  -- A Workflow sends each attempt with a new id, whose last digits contain the attempt number (`core/base/task-id.ts`).
  local function isLaterAttempt(headers)
    local id = headers['KEY_HEADER'] and (tableIn(headers['STEP_ID_HEADER'])[1] or headers.id)
    return type(id) == 'string' and (tonumber(string.sub(id, -5), 16) or 0) % 262144 >= 4
  end

  -- Accepts any string. The worker decides what to do with one that is not a valid message.
  local function readMessage(text)
    local isJson, envelope = pcall(cjson.decode, text)
    envelope = tableIn(isJson and envelope)
    local headers = tableIn(envelope.headers)
    local task = tableIn(headers['REFERENCE_ARGUMENTS_HEADER'])[2] or headers.task
    local id, retries = type(headers.id) == 'string' and headers.id ~= '' and headers.id or nil, tonumber(headers.retries) or 0
    if not (retries % 1 == 0 and retries > 0 and retries < 1e9) then retries = 0 end
    return {
      text = text, envelope = envelope, headers = headers, id = id, retries = retries,
      task = type(task) == 'string' and task or nil,
      attempt = id and id .. '.' .. (retries == 0 and '0' or retries) or '',
      isRetry = retries > 0 or type(headers['UNIQUE_HEADER']) == 'string' or isLaterAttempt(headers),
      -- `argumentsOf` sets these. Adding them later would make Lua rebuild the table.
      body = false, [cjson.decode] = false,
    }
  end

  -- Returns whether a worker has sent the message to the back of its queue, and whether its task requested that. kombu
  -- marks what it requeues only as redelivered, whereas the message of a dead worker also has a count of deaths.
  local function isSentBack(headers, tag)
    local isYielded = headers['YIELDED_HEADER'] == tag
    local isRequeued = headers.redelivered == true and (isYielded or not headers['DEATHS_HEADER'])
    return isYielded or isRequeued, isRequeued
  end

  -- Finds the first JSON field of this name whose value starts with the pattern. Returns the index of that value, and
  -- the index after the pattern. Searching by the pattern alone would try it at each byte, which is far slower.
  local function findField(text, name, pattern)
    local at = 0
    while true do
      at = select(2, string.find(text, name .. '"', at + 1, true))
      if not at then return end
      local from, to = string.match(text, '^%s*:%s*()' .. pattern .. '()', at + 1)
      if from and string.byte(text, at - #name - 1) == 34 then return from, to end
    end
  end

  -- Replaces the value of a field. Returns nil unless that value is a string that contains no quotes.
  local function withField(text, name, json)
    local from, to = findField(text, name, '"[^"]*"')
    return from and string.byte(text, to - 2) ~= 92 and string.sub(text, 1, from - 1) .. json .. string.sub(text, to)
  end

  -- Replaces the header if its value is a string that contains no quotes, and otherwise adds it.
  local function withHeader(text, name, value)
    local json = cjson.encode(value)
    local replaced = withField(text, name, json)
    local at = not replaced and findField(text, 'headers', '{')
    return at and string.sub(text, 1, at) .. '"' .. name .. '":' .. json .. ',' .. string.sub(text, at + 1) or replaced or text
  end

  return {
    decodeExactly = decodeExactly, canonical = canonical, canonicalArguments = canonicalArguments, tableIn = tableIn, isDoubtful = isDoubtful,
    allArgumentsOf = allArgumentsOf, firstValueOf = firstValueOf, textOf = textOf, keyOf = keyOf, etaOf = etaOf,
    withMarkedFloats = withMarkedFloats, withKeyPositions = withKeyPositions, readMessage = readMessage, isSentBack = isSentBack,
    withField = withField, withHeader = withHeader,
  }
end
