-- Helpers for references. When an ended run is compacted, its copy of a task's result is replaced with a reference to
-- Celery's result key, which has the same bytes. The format is `<revision of the run> <length> <the result's original
-- expiry, or 0 if unchanged> <key of the result>`.
local beforeValue = '{"status": "SUCCESS", "result": '

local function parseReference(reference)
  local rev, length, expiresAtMs, key = string.match(reference, '^(%d+) (%d+) (%d+) (.*)$')
  return {rev = rev, length = tonumber(length), expiresAtMs = expiresAtMs, key = key}
end

-- The first `length` bytes of the value of a stored SUCCESS. Nil if the key holds anything else.
local function readValue(key, length)
  local text = redis.pcall('GETRANGE', key, 0, #beforeValue + length - 1)
  if type(text) ~= 'string' or #text ~= #beforeValue + length or string.sub(text, 1, #beforeValue) ~= beforeValue then return nil end
  return string.sub(text, #beforeValue + 1)
end
