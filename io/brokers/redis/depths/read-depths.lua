-- Reads what waits in queues and what workers have, in one step: a message that moves is counted once.
--
-- ARGV: a JSON object.
--   request.prefix      of all keys
--   request.queues
--   request.steps       the endings of a queue's lists, without the most urgent list, which has none
--   request.soonMs      for `startable`
--   request.podUids     optional: also read all that is not of one queue, and the leases of these pods
--
-- Returns names and values in turn. Each part says what it adds. Values are flat lists, unless a part says otherwise.

local request = cjson.decode(ARGV[1])
local prefix, answer = request.prefix, {}

local function add(name, value)
  answer[#answer + 1] = name
  answer[#answer + 1] = value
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
--include held.lua
--include pods.lua

-- unknown       (question, time) about tasks that workers do not know
-- rules         (queue, its rules, ms until the next task may begin)
-- keptFailures  (queue, number of dead letters) of queues that keep the messages of failed tasks
local function readRules()
  add('unknown', redis.call('ZRANGE', prefix .. 'arp:unknown', 0, -1, 'WITHSCORES'))
  local stored, rules = redis.call('HGETALL', prefix .. 'arp:traffic'), add('rules', {})
  for i = 1, #stored, 2 do
    local time = redis.call('TIME')
    local next = tonumber(redis.call('GET', prefix .. 'arp:traffic:next:' .. stored[i]) or '0')
    append(rules, stored[i], stored[i + 1], math.max(0, math.ceil((next - time[1] * 1000000 - time[2]) / 1000)))
  end
  add('keptFailures', redis.call('HGETALL', prefix .. 'arp:traffic:failed'))
end

readQueues(request.queues)
if request.podUids then
  readHeld()
  if anyOf({prefix .. 'arp:unknown', prefix .. 'arp:traffic', prefix .. 'arp:traffic:failed'}) then readRules() end
  add('linedQueues', linedQueues)
  readPods(request.podUids)
end
return answer
