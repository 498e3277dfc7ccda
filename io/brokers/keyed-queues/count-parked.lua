-- Counts the parked messages of a keyed queue (a TaskQueue with `perKey` or `unique`), which wait in its per-key queues
-- in Redis.
--
-- ARGV: the key prefix, the queue.
-- Returns nil if the queue has neither those options nor per-key queues. Otherwise returns three numbers: the parked
-- messages, the calls that `unique` has merged into an equal call so far, and 1 if the size limit allows no more
-- messages from RabbitMQ.

--include read-parked.lua

local parked = openParked(ARGV[1], ARGV[2])
local keyQueues = parked.keyQueues
if not parked.hasRules and redis.call('EXISTS', keyQueues.base .. 'state') == 0 then return false end
return {keyQueues.count(), keyQueues.state.merged, parked.hasRules and not keyQueues.hasCapacity() and 1 or 0}
