-- Counts the parked messages of a queue. ARGV: the prefix of the keys, the queue.
-- Returns nothing if it has neither lines nor rules for them. Otherwise returns how many are parked, how many were ever
-- merged, and 1 if no more may come from RabbitMQ.

--include read-parked.lua

local parked = openParked(ARGV[1], ARGV[2])
local lines = parked.lines
if not parked.hasRules and redis.call('EXISTS', lines.base .. 'state') == 0 then return false end
return {lines.count(), lines.state.merged, parked.hasRules and not lines.hasRoom() and 1 or 0}
