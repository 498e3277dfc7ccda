-- Reads the depths of queues and the in-flight messages of workers, for the operator's scaling and status. One call
-- covers a small fleet, so a message that moves is counted once. `read-depths.ts` reads a larger one with several.
--
-- ARGV: a JSON object.
-- - request.prefix: the prefix of all keys.
-- - request.queues: the names of the queues to read.
-- - request.steps: the suffixes of a queue's priority lists, except the most urgent list, which has none.
-- - request.soonMs: for a queue with per-key limits, the reply counts the tasks that can start within this time.
-- - request.cluster: optional. The cluster in the names of this operator's own unacked sets.
-- - request.podUids: optional. Also read the data that is not per queue, the leases of these pods, and the messages in
--   flight. If the fleet is too large for the last two, the field `setNames` lists its unacked sets instead.
-- - request.maxSets: a fleet with more unacked sets is too large. -1 says that it is too large in any case.
-- - request.externalTags: optional. The tags from which `servedElsewhere` is read if the fleet is too large.
-- - request.sets: optional. Read only a slice of the fleet. For each of its pods, this has the names of the unacked
--   sets. The first are those of `podUids`. The field `pods` says how many of them the reply covers.
--
-- Returns alternating names and values. Each included file lists the fields that it adds. Values are flat lists, unless
-- it says otherwise.

local request = cjson.decode(ARGV[1])
local prefix, reply = request.prefix, {}

local function add(name, value)
  reply[#reply + 1] = name
  reply[#reply + 1] = value
  return value
end

local function append(list, ...)
  for _, value in ipairs({...}) do list[#list + 1] = value end
end

-- Most keys are missing most of the time, and one command for many keys costs little more than one for a single key.
local function anyOf(keys)
  for i = 1, #keys, 1000 do
    if redis.call('EXISTS', unpack(keys, i, math.min(i + 999, #keys))) > 0 then return true end
  end
  return false
end

--include queues.lua
--include in-flight.lua
--include pods.lua

-- Returns `Throttled` as JSON or an empty string, and the end of the pause or 0.
local function readThrottle(queue, nowMs)
  local state = cjson.decode(redis.call('GET', prefix .. 'THROTTLED_KEY' .. queue) or '{}')
  local pausedUntilMs = (state.resumeMs or 0) > nowMs and state.resumeMs or nil
  local throttled = state.error and (state.pacedUntilMs or math.huge) > nowMs
    and cjson.encode({error = state.error, sinceMs = state.sinceMs, pausedUntilMs = pausedUntilMs, isByKey = not state.nextMs or nil})
  return throttled or '', pausedUntilMs or 0
end

-- Adds these fields to the reply:
-- - unknown: (report, time) for tasks that workers have not registered.
-- - rules: (queue, its rules, milliseconds until the next task may start).
-- - keptFailures: (queue, number of dead letters) for queues that retain the messages of failed tasks.
-- - throttles: (queue, its throttle settings, `Throttled` as JSON or an empty string).
local function readRules()
  add('unknown', redis.call('ZRANGE', prefix .. 'arp:unknown', 0, -1, 'WITHSCORES'))
  local stored, rules = redis.call('HGETALL', prefix .. 'arp:traffic'), add('rules', {})
  local throttles = add('throttles', {})
  for i = 1, #stored, 2 do
    local time = redis.call('TIME')
    local next = tonumber(redis.call('GET', prefix .. 'arp:traffic:next:' .. stored[i]) or '0')
    if hasThrottle(stored[i + 1]) then
      local throttled, pausedUntilMs = readThrottle(stored[i], time[1] * 1000 + time[2] / 1000)
      append(throttles, stored[i], redis.call('HGET', prefix .. 'THROTTLE_SETTINGS_KEY', stored[i]) or '', throttled)
      next = math.max(next, pausedUntilMs * 1000)
    end
    append(rules, stored[i], stored[i + 1], math.max(0, math.ceil((next - time[1] * 1000000 - time[2]) / 1000)))
  end
  add('keptFailures', redis.call('HGETALL', prefix .. 'arp:traffic:failed'))
end

readQueues(request.queues)
if request.sets then
  readPods(request.podUids, math.min(#request.podUids, add('pods', readSetsOfPods(request.sets))))
elseif request.podUids then
  if anyOf({prefix .. 'arp:unknown', prefix .. 'arp:traffic', prefix .. 'arp:traffic:failed'}) then readRules() end
  add('linedQueues', keyedQueues)
  local names = redis.call('HKEYS', prefix .. 'arp:books')
  if #names <= request.maxSets and readAllHeld(names) then
    readPods(request.podUids, #request.podUids)
  else
    add('setNames', names)
    readServedElsewhere(request.externalTags or {})
  end
end
return reply
