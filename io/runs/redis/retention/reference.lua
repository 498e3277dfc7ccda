-- A reference stands for a text that an ended run no longer keeps, because a stored result has the same bytes. It reads
-- `<revision of the run> <length> <when the result would have expired, or 0 if that is unchanged> <key of the result>`.
local beforeValue = '{"status": "SUCCESS", "result": '

local function parseReference(reference)
  local rev, length, expiresAtMs, key = string.match(reference, '^(%d+) (%d+) (%d+) (.*)$')
  return {rev = rev, length = tonumber(length), expiresAtMs = expiresAtMs, key = key}
end

-- The first bytes of the value of a stored SUCCESS. Nil if the key holds anything else.
local function readValue(key, length)
  local text = redis.pcall('GETRANGE', key, 0, #beforeValue + length - 1)
  if type(text) ~= 'string' or #text ~= #beforeValue + length or string.sub(text, 1, #beforeValue) ~= beforeValue then return nil end
  return string.sub(text, #beforeValue + 1)
end
