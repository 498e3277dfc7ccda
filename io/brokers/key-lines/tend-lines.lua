-- What the operator does with the lines of a queue, so that they need no worker.
--
-- ARGV: a JSON object.
--   request.prefix, .queue
--   request.endings   of the queue's lists
--   request.withinMs  for `startable`
--
-- Sorts a portion, or returns one to the lists if the rules are gone. Returns the JSON of a `LinesReading`.

--include open-lines.lua

local request = cjson.decode(ARGV[1])
local prefix, queue = request.prefix, request.queue
local lines = openLines(prefix, queue, redis.call('HGET', prefix .. 'RULES_KEY', queue), redis.call('TIME'))
lines.tend(request.endings)
if lines.isOpen and lines.putBackDue(200) then lines.hasWorkLeft = true end
local bell, nextInMs = prefix .. 'BELL_KEY' .. queue, lines.nextInMs()
if (lines.hasTurns() or lines.hasMerged()) and redis.call('EXISTS', bell) == 0 then ring(bell) end
local reading = {
  parked = lines.count(), unsorted = lines.unsorted, startable = lines.startsWithin(request.withinMs),
  merged = lines.isRemoved and 0 or lines.state.merged, hasWorkLeft = lines.hasWorkLeft, hasRoom = lines.hasRoom(),
  nextInMs = nextInMs < math.huge and nextInMs or nil,
}
lines.addRuleCounts(reading)
lines.close()
return cjson.encode(reading)
