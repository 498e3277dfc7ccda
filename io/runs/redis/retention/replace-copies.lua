-- A run keeps its own copy of task results that Celery's result keys have too. To save memory once the run has ended,
-- this script replaces each copy with a reference to the result key (`reference.lua`). It extends the TTL of that key,
-- so that the result lasts as long as the run.
-- ARGV, after those of `ended-run.lua`: for each copy its field in the run's hash, and the key of its result.
-- Returns how many of these pairs it has handled.
--include ended-run.lua
--include reference.lua

-- Shorter texts are not worth replacing: a reference takes about half of this.
local minTextBytes = 256
local time, runMs = redis.call('TIME'), redis.call('PTTL', head)
local nowMs = time[1] * 1000 + math.floor(time[2] / 1000)
if runMs < 0 then runMs = RECORD_SECONDS * 1000 end

local handled, bytes = 0, 0
for at = 4, #ARGV, 2 do
  local field, key = ARGV[at], ARGV[at + 1]
  local length = redis.call('HSTRLEN', retained, field)
  if length >= minTextBytes and readValue(key, length) == redis.call('HGET', retained, field) then
    local resultMs, expiresAtMs = redis.call('PTTL', key), 0
    if resultMs >= 0 and resultMs < runMs then
      expiresAtMs = nowMs + resultMs
      redis.call('PEXPIRE', key, runMs)
    end
    redis.call('HSET', references, field, string.format('%s %d %.0f ', rev, length, expiresAtMs) .. key)
    redis.call('HDEL', retained, field)
  end
  handled, bytes = handled + 1, bytes + length
  if bytes > FETCHED_BYTES then break end
end
redis.call('PEXPIRE', references, runMs)
return handled
