-- Included by the scripts of the run store. `stored()` returns a whole run in the form that `decode-run.ts` decodes:
-- its head (metadata), state slots (the stored state of each task), retained results and outbox. A script must define
-- the keys `head`, `slots`, `retained` and `outbox` before it includes this file.

-- Returns alternating fields and texts. For a text that is too long, alone or together with the others, it returns only
-- the length.
local function texts()
  local MAX_TEXT_BYTES, MAX_TOTAL_BYTES = 256 * 1024, 2 * 1024 * 1024
  local found, pending, remaining = {}, {}, MAX_TOTAL_BYTES
  local function fetchPending()
    if #pending == 0 then return end
    for i, text in ipairs(redis.call('HMGET', retained, unpack(pending))) do
      found[#found + 1] = pending[i]
      found[#found + 1] = text
    end
    pending = {}
  end
  for _, field in ipairs(redis.call('HKEYS', retained)) do
    local length = redis.call('HSTRLEN', retained, field)
    if length <= MAX_TEXT_BYTES and length <= remaining then
      remaining = remaining - length
      pending[#pending + 1] = field
      if #pending == 1000 then fetchPending() end
    else
      found[#found + 1] = field
      found[#found + 1] = length
    end
  end
  fetchPending()
  return found
end

local function stored()
  return {redis.call('HGETALL', head), redis.call('GET', slots), texts(), redis.call('LRANGE', outbox, 0, -1)}
end
