-- Enforces a queue's traffic rules inside Redis: pause, concurrency limit, rate limit and throttle
-- (`core/queues/traffic/traffic-rules.ts`). The scripts that claim messages include this file. `key` is the hash of the
-- rules (`encodeTrafficRules`).
--
-- Each in-flight task has a permit, which counts toward the concurrency limit. The permits are in the sorted set
-- `<key>:places:<queue>`. A permit is in use only while its message is among a worker's unacknowledged messages, or
-- in the worker's set of early acknowledged tasks, which expires with its lease. So a crash cannot leak one.

--include throttling/has-throttle.lua
--include throttling/pace.lua

-- How soon a worker polls a paused or full queue again. A worker that ends a task claims the next one without waiting.
local PAUSED_MS, FULL_MS = 1000, 250
-- How many permits of a full queue one call checks, the least recently checked first. Checking thousands whenever a
-- task ends would overload the server.
local PERMIT_CHECK_BATCH_SIZE = 200
-- Long enough to outlive any rule that is in use.
local RULES_TTL_SECONDS = 7 * 86400

-- Stands for "any number" under a throttle. It is finite, so that workers claim nothing ahead, as under other limits.
local UNPACED_STARTS = 100000

local function paceOf(key, queue, time) return openPace(key .. ':throttled:' .. queue, time[1] * 1000 + time[2] / 1000) end

local function isPermitInUse(key, inFlight, tag)
  -- A tag that ends in `!` means that only a Celery worker has the message, and RabbitMQ no longer does.
  return redis.call('HEXISTS', inFlight, tag) == 1 or redis.call('HEXISTS', inFlight, tag .. '!') == 1
    or redis.call('SISMEMBER', string.match(key, '^(.*)arp:') .. 'EARLY_TAGS_KEY' .. inFlight, tag) == 1
end

local function countPermits(key, queue, maxInFlight, time)
  local permits = key .. ':places:' .. queue
  local count = redis.call('ZCARD', permits)
  if count < maxInFlight then return count end
  local checked = {}
  for _, permit in ipairs(redis.call('ZRANGE', permits, 0, PERMIT_CHECK_BATCH_SIZE - 1)) do
    local inFlight, tag = string.match(permit, '^([^\n]*)\n(.*)')
    if not isPermitInUse(key, inFlight, tag) then
      redis.call('ZREM', permits, permit)
      count = count - 1
    else
      checked[#checked + 1] = time[1] .. '.' .. string.format('%06d', time[2])
      checked[#checked + 1] = permit
    end
  end
  -- A full Redis may refuse this. The same permits are then checked again.
  if #checked > 0 and #checked < count * 2 then redis.pcall('ZADD', permits, unpack(checked)) end
  return count
end

local function nextStart(key, queue, intervalUs, time)
  local burst = math.max(1, math.floor(CATCH_UP_MS * 1000 / intervalUs))
  local now = time[1] * 1000000 + time[2]
  return math.max(tonumber(redis.call('GET', key .. ':next:' .. queue) or '0'), now - (burst - 1) * intervalUs), now
end

-- Returns how many tasks may be claimed from the queue now, and if none, the milliseconds until the next poll.
local function startsOf(key, queue, time)
  local rule = redis.call('HGET', key, queue)
  if not rule then return math.huge, 0 end
  local paused, maxInFlight, intervalUs = string.match(rule, '^(%d+) (%d+) (%d+)')
  maxInFlight, intervalUs = tonumber(maxInFlight or 0), tonumber(intervalUs or 0)
  -- `encodeTrafficRules` says "paused" in one of three positions. With rules by key, the sixth number counts, or the
  -- digit after the JSON if there is one.
  if (string.match(rule, '^} (%d)', -3) or string.match(rule, '^%d+ %d+ %d+ %d+ %d+ (%d) ') or paused) == '1' then return 0, PAUSED_MS end
  local starts, waitMs = math.huge, 0
  if hasThrottle(rule) then
    local pace = paceOf(key, queue, time)
    starts = pace and pace.allowed() or UNPACED_STARTS
    -- A successful trial call ends the wait for it, and wakes nobody.
    if starts == 0 then return 0, math.max(10, math.min(pace.waitMs(), pace.waitMs() > PAUSED_MS and PAUSED_MS or FULL_MS)) end
  end
  if maxInFlight > 0 then
    starts = math.min(starts, math.max(0, maxInFlight - countPermits(key, queue, maxInFlight, time)))
    if starts == 0 then return 0, FULL_MS end
  end
  if intervalUs > 0 then
    local first, now = nextStart(key, queue, intervalUs, time)
    starts = math.min(starts, math.max(0, math.floor((now - first) / intervalUs) + 1))
    -- The limit may be raised long before the next start is due.
    if starts == 0 then waitMs = math.min(math.ceil((first - now) / 1000), PAUSED_MS) end
    if starts == 0 and intervalUs < CATCH_UP_MS * 1000 then waitMs = math.max(waitMs, CATCH_UP_MS / 2) end
  end
  return starts, waitMs
end

-- Counts claimed messages, so that the operator can report a queue's throughput.
local function countTaken(key, queue, count)
  redis.call('HINCRBY', key .. ':taken', queue, count)
end

-- Records permits and rate usage for claimed messages, given their tags in the in-flight record `inFlight`.
local function recordStarts(key, queue, time, inFlight, tags)
  local rule = redis.call('HGET', key, queue)
  if not rule or #tags == 0 then return end
  local _, maxInFlight, intervalUs = string.match(rule, '^(%d+) (%d+) (%d+)')
  maxInFlight, intervalUs = tonumber(maxInFlight or 0), tonumber(intervalUs or 0)
  local pace = hasThrottle(rule) and paceOf(key, queue, time)
  if pace then pace.record(#tags) end
  if maxInFlight > 0 then
    local permits = key .. ':places:' .. queue
    for _, tag in ipairs(tags) do redis.call('ZADD', permits, time[1], inFlight .. '\n' .. tag) end
    redis.call('EXPIRE', permits, RULES_TTL_SECONDS)
  end
  if intervalUs > 0 then
    local first = nextStart(key, queue, intervalUs, time) + #tags * intervalUs
    redis.call('SET', key .. ':next:' .. queue, string.format('%.0f', first), 'EX', RULES_TTL_SECONDS)
  end
end
