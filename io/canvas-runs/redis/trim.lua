-- Deletes ended CanvasRuns (runs without a Workflow object) that have expired or exceed the limits. The keys with the
-- task states of a deleted run stay for a minute, in case the operator still has messages of that run to send.
--
-- If no run is live, the whole store gets a TTL, which each call renews. So the store of a deleted namespace expires.
--
-- ARGV: the time (ms); the maximum succeeded runs, failed runs, bytes, and runs to delete; the TTL of an idle store
-- (s); then the engine's keys of a run, each with * for the UID. Returns how many runs were deleted.
--include keys.lua
--include ../../redis/reserve.lua
-- Above these shares of `maxmemory`, the store keeps no succeeded runs, and no ended runs at all.
local SUCCEEDED_SHARE, ENDED_SHARE = 0.05, 0.25
-- Redis is short of memory above this share.
local MAX_USED_SHARE = 0.75
local isFull = isRedisFull(heads)
local used, limit = readMemory()
if limit == 0 then limit = math.huge end
local stored = tonumber(redis.call('GET', bytes) or '0')
local remaining = tonumber(ARGV[5])
local function dropAll(names)
  if #names == 0 then return end
  local dropped = drop(names)
  for at = 7, #ARGV do
    local before, after = string.match(ARGV[at], '^(.*)%*(.-)$')
    for _, uid in ipairs(dropped) do redis.call('EXPIRE', before .. (uid or '') .. after, DROPPED_RUN_SECONDS) end
  end
  remaining = remaining - #names
end
local function dropOldest(order, count)
  count = math.min(count, remaining)
  if count > 0 then dropAll(redis.call('ZRANGE', order, 0, count - 1)) end
end
dropAll(redis.call('ZRANGEBYSCORE', expiry, '-inf', ARGV[1], 'LIMIT', 0, remaining))
dropOldest(succeeded, redis.call('ZCARD', succeeded) - tonumber(ARGV[2]))
-- Succeeded runs leave the memory to the app's work, unless they were promised a Workflow.
local spare = isFull and -math.huge or math.min(limit * SUCCEEDED_SHARE - stored, limit * MAX_USED_SHARE - used)
for _, name in ipairs(growth > spare and redis.call('ZDIFF', 2, succeeded, promised) or {}) do
  if growth <= spare or remaining == 0 then break end
  dropAll({name})
end
dropOldest(failed, redis.call('ZCARD', failed) - tonumber(ARGV[3]))
local budget = math.min(tonumber(ARGV[4]), limit * ENDED_SHARE) - stored
for _, order in ipairs({succeeded, failed}) do
  while growth > budget and remaining > 0 and redis.call('EXISTS', order) == 1 do dropOldest(order, 1) end
end
if growth ~= 0 then redis.call('INCRBY', bytes, growth) end
local ttl = redis.call('TTL', bytes)
if ttl ~= -2 and ttl < ARGV[6] / 2 and redis.call('EXISTS', live, small, offloaded) == 0 then
  for _, key in ipairs(KEYS) do redis.call('EXPIRE', key, ARGV[6]) end
end
return ARGV[5] - remaining
