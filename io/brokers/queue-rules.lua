-- Enforces a queue's traffic rules inside Redis: pause, concurrency limit and rate limit
-- (`core/traffic/traffic-rules.ts`). The scripts that claim messages include this file. `key` is the hash of the rules
-- (`encodeTrafficRules`).
--
-- The permits (`places`) of a queue's in-flight tasks are in a sorted set. A permit is in use only while its message is
-- in an in-flight record (`book`), so a crash cannot leak one.

-- How soon a worker polls a paused or full queue again. A worker that ends a task claims the next one without waiting.
local PAUSED_MS, FULL_MS = 1000, 250
-- How many permits of a full queue one call checks, the least recently checked first. Checking thousands whenever a
-- task ends would overload the server.
local PERMIT_CHECK_BATCH_SIZE = 200
-- Long enough to outlive any rule that is in use.
local RULES_TTL_SECONDS = 7 * 86400

local function countPermits(places, most, time)
  local count = redis.call('ZCARD', places)
  if count < most then return count end
  local checked = {}
  for _, place in ipairs(redis.call('ZRANGE', places, 0, PERMIT_CHECK_BATCH_SIZE - 1)) do
    local book, tag = string.match(place, '^([^\n]*)\n(.*)')
    -- A tag that ends in `!` means that only a Celery worker has the message, and RabbitMQ no longer does.
    if redis.call('HEXISTS', book, tag) == 0 and redis.call('HEXISTS', book, tag .. '!') == 0 then
      redis.call('ZREM', places, place)
      count = count - 1
    else
      checked[#checked + 1] = time[1] .. '.' .. string.format('%06d', time[2])
      checked[#checked + 1] = place
    end
  end
  -- A full Redis may refuse this. The same permits are then checked again.
  if #checked > 0 and #checked < count * 2 then redis.pcall('ZADD', places, unpack(checked)) end
  return count
end

local function nextStart(key, queue, every, time)
  local burst = math.max(1, math.floor(CATCH_UP_MS * 1000 / every))
  local now = time[1] * 1000000 + time[2]
  return math.max(tonumber(redis.call('GET', key .. ':next:' .. queue) or '0'), now - (burst - 1) * every), now
end

-- Returns how many tasks may be claimed from the queue now, and if none, the milliseconds until the next poll.
local function startsOf(key, queue, time)
  local rule = redis.call('HGET', key, queue)
  if not rule then return math.huge, 0 end
  local paused, most, every = string.match(rule, '^(%d+) (%d+) (%d+)')
  most, every = tonumber(most or 0), tonumber(every or 0)
  -- `encodeTrafficRules` says "paused" in one of three positions. With rules by key, the first number only shuts out older workers,
  -- and the sixth counts. If the sixth has to shut out workers of 0.4.0, the digit after the JSON counts.
  if (string.match(rule, '^} (%d)', -3) or string.match(rule, '^%d+ %d+ %d+ %d+ %d+ (%d) ') or paused) == '1' then return 0, PAUSED_MS end
  local starts, waitMs = math.huge, 0
  if most > 0 then
    starts = math.max(0, most - countPermits(key .. ':places:' .. queue, most, time))
    if starts == 0 then return 0, FULL_MS end
  end
  if every > 0 then
    local first, now = nextStart(key, queue, every, time)
    starts = math.min(starts, math.max(0, math.floor((now - first) / every) + 1))
    -- The limit may be raised long before the next start is due.
    if starts == 0 then waitMs = math.min(math.ceil((first - now) / 1000), PAUSED_MS) end
    if starts == 0 and every < CATCH_UP_MS * 1000 then waitMs = math.max(waitMs, CATCH_UP_MS / 2) end
  end
  return starts, waitMs
end

-- Counts claimed messages, so that the operator can report a queue's throughput. Older workers do not count theirs.
local function countTaken(key, queue, count)
  redis.call('HINCRBY', key .. ':taken', queue, count)
end

-- Records permits and rate usage for claimed messages, given their tags in the in-flight record `book`.
local function noteStarts(key, queue, time, book, tags)
  local rule = redis.call('HGET', key, queue)
  if not rule or #tags == 0 then return end
  local _, most, every = string.match(rule, '^(%d+) (%d+) (%d+)')
  most, every = tonumber(most or 0), tonumber(every or 0)
  if most > 0 then
    local places = key .. ':places:' .. queue
    for _, tag in ipairs(tags) do redis.call('ZADD', places, time[1], book .. '\n' .. tag) end
    redis.call('EXPIRE', places, RULES_TTL_SECONDS)
  end
  if every > 0 then
    local first = nextStart(key, queue, every, time) + #tags * every
    redis.call('SET', key .. ':next:' .. queue, string.format('%.0f', first), 'EX', RULES_TTL_SECONDS)
  end
end
