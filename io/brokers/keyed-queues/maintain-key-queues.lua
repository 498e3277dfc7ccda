-- The operator's maintenance pass over a keyed queue, so that its per-key queues stay current without a worker. It
-- parks one batch of messages, or returns one to the lists if the key rules were removed, and wakes a worker if a task
-- can start.
--
-- ARGV: a JSON object.
-- - request.prefix, request.queue: the key prefix and the queue.
-- - request.endings: the suffixes of the queue's Redis lists.
-- - request.withinMs: the horizon for `startable`.
-- Returns a `KeyQueuesReading` as JSON.

--include open-key-queues.lua

local request = cjson.decode(ARGV[1])
local prefix, queue = request.prefix, request.queue
local lines = openLines(prefix, queue, redis.call('HGET', prefix .. 'RULES_KEY', queue), redis.call('TIME'))
lines.tend(request.endings)
if lines.isOpen and lines.putBackDue(200) then lines.hasWorkLeft = true end
local bell, nextInMs = prefix .. 'WAKE_LIST_KEY' .. queue, lines.nextInMs()
if (lines.hasTurns() or lines.hasMerged()) and redis.call('EXISTS', bell) == 0 then ring(bell) end
local reading = {
  parked = lines.count(), unsorted = lines.unsorted, startable = lines.startsWithin(request.withinMs),
  merged = lines.isRemoved and 0 or lines.state.merged, hasWorkLeft = lines.hasWorkLeft, hasRoom = lines.hasRoom(),
  nextInMs = nextInMs < math.huge and nextInMs or nil,
}
lines.addRuleCounts(reading)
lines.close()
return cjson.encode(reading)
