-- Deletes the dead letters of a queue that exceed a maximum number or age, the oldest first. A dead letter without a
-- timestamp is deleted once a newer one is too old. Times are ISO 8601 in UTC, which sort as strings.
--
-- KEYS: the list of dead letters.
-- ARGV: how many to retain, and the oldest time to retain or an empty string.
-- Returns the number deleted.

local before = redis.call('LLEN', KEYS[1])
-- In format 10, the calls of a failing release may exceed the maximum by the number in this key.
local excessKey = KEYS[1] .. '$excess'
if before <= tonumber(ARGV[1]) then redis.call('DEL', excessKey) end
redis.call('LTRIM', KEYS[1], 0, ARGV[1] + (redis.call('GET', excessKey) or 0) - 1)
local old = 0
for i = 1, ARGV[2] == '' and 0 or DEAD_LETTER_BATCH_SIZE do
  local text = redis.call('LINDEX', KEYS[1], -i)
  if not text then break end
  local at = string.match(string.sub(text, 1, 4096), '"at":%s*"([^"]+)"')
  if at and at >= ARGV[2] then break end
  if at then old = i end
end
if old > 0 then redis.call('LTRIM', KEYS[1], 0, -old - 1) end
return before - redis.call('LLEN', KEYS[1])
