-- Included by the scripts of the run store. `stored()` returns a whole run in the form that `decode-run.ts` decodes:
-- its head, slots, retained texts and outbox. A script must define the keys `head`, `slots`, `retained` and `outbox`
-- before it includes this file.

-- Returns alternating fields and texts. For a text that is too long, alone or together with the others, it returns only
-- the length.
local function texts()
  local MAX_TEXT_BYTES, MAX_TOTAL_BYTES = 256 * 1024, 2 * 1024 * 1024
  local given, asked, left = {}, {}, MAX_TOTAL_BYTES
  local function give()
    if #asked == 0 then return end
    for i, text in ipairs(redis.call('HMGET', kept, unpack(asked))) do
      given[#given + 1] = asked[i]
      given[#given + 1] = text
    end
    asked = {}
  end
  for _, field in ipairs(redis.call('HKEYS', kept)) do
    local length = redis.call('HSTRLEN', kept, field)
    if length <= MAX_TEXT_BYTES and length <= left then
      left = left - length
      asked[#asked + 1] = field
      if #asked == 1000 then give() end
    else
      given[#given + 1] = field
      given[#given + 1] = length
    end
  end
  give()
  return given
end

local function stored()
  return {redis.call('HGETALL', head), redis.call('GET', slots), texts(), redis.call('LRANGE', outbox, 0, -1)}
end
