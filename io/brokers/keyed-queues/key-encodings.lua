-- Part of `open-key-queues.lua`: makes equal values count as one key, however a client has encoded them. kombu sends a
-- UUID, date, time or Decimal as a tagged object, while a URL or a webhook gives a plain string.
--
-- The stored `perKey` keys, and the names that identify equal `unique` calls, use the encoding that the client sent.
-- So each lookup also tries the other encodings.

-- Uses `store` (`store.lua`) and `messages` (`read-message.lua`). Adds the methods for scripts to `keyQueues`.
local function openKeyEncodings(keyQueues, store, messages)
  local UNREADABLE = store.UNREADABLE

  local UUID = '^' .. string.rep('%x', 8) .. string.rep('%-%x%x%x%x', 4) .. string.rep('%x', 8) .. '$'

  -- Returns the plain string of a tagged value that `canonical` has written. Nil for any other value.
  local function untagged(text)
    if string.byte(text) ~= 123 then return end
    local hex = string.match(text, '^{"__type__":"uuid","__value__":{"hex":"(%x+)"}}$')
    if hex then return (string.gsub(hex, '^(........)(....)(....)(....)', '%1-%2-%3-%4-')) end
    local kind, value = string.match(text, '^{"__type__":"(%a+)","__value__":"([%w.:+-]+)"}$')
    if kind == 'decimal' or kind == 'date' or kind == 'datetime' or kind == 'time' then return value end
  end

  -- The inverse of `untagged`. Nil for a string that kombu would not have tagged.
  local function tagged(text)
    if not string.find(text, '^[%x-][%x.:+T-]*$') then return end
    if #text == 36 and string.find(text, UUID) then
      return '{"__type__":"uuid","__value__":{"hex":"' .. string.gsub(text, '%-', '') .. '"}}'
    end
    local kind = tonumber(text) and 'decimal'
      or string.find(text, '^%d%d%d%d%-%d%d%-%d%d$') and 'date'
      or string.find(text, '^%d%d%d%d%-%d%d%-%d%dT') and 'datetime'
      or string.find(text, '^%d%d:%d%d:%d%d') and 'time'
    return kind and '{"__type__":"' .. kind .. '","__value__":"' .. text .. '"}'
  end

  local otherEncodings = {}

  -- Returns the other encoding of a `perKey` key. Nil if it has only one.
  local function otherEncodingOf(key)
    if not string.find(key, '^=[%x{-]') then return nil end
    if otherEncodings[key] == nil then
      local text = string.sub(key, 2)
      local other = untagged(text) or tagged(text)
      otherEncodings[key] = other and '=' .. other or false
    end
    return otherEncodings[key] or nil
  end

  -- Returns the encoding of a key that is shown to users.
  local function plainKeyOf(key) return string.byte(key, 2) == 123 and otherEncodingOf(key) or key end

  -- Returns the `canonical` forms of all values that count as the same key as this one. The value's own encoding comes
  -- first.
  local function encodingsOf(value)
    local original, text = messages.canonical(value), messages.textOf(value)
    text = untagged(text) or text
    local encodings = {original}
    local asJson = (text == 'true' or text == 'false' or string.find(text, '^[%[{]') or tonumber(text)) and text
    for _, encoding in ipairs({cjson.encode(text), asJson or false, tagged(text) or false}) do
      if encoding and encoding ~= original then encodings[#encodings + 1] = encoding end
    end
    return encodings
  end

  -- Returns the names under which equal calls may be stored, the message's own first. If the message cannot be
  -- deduplicated, returns nil and whether that is because it lacks the rule's key.
  local function callNamesOf(message, key, rule)
    if key == UNREADABLE then return end
    local isRead, value = pcall(rule.key and messages.firstValueOf or messages.allArgumentsOf, message, rule)
    if not isRead or value == nil then return nil, isRead end
    local names, encodings = {}, rule.key and encodingsOf(value) or {messages.canonicalArguments(value)}
    for _, encodedKey in ipairs({key, otherEncodingOf(key)}) do
      local head = cjson.encode({message.task, encodedKey})
      for _, encoding in ipairs(encodings) do names[#names + 1] = redis.sha1hex(head .. encoding) end
    end
    return names
  end

  keyQueues.otherEncodingOf, keyQueues.plainKeyOf = otherEncodingOf, plainKeyOf

  return {otherEncodingOf = otherEncodingOf, plainKeyOf = plainKeyOf, callNamesOf = callNamesOf}
end
