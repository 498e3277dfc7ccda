-- Purges a keyed queue: each call removes one batch of the messages in its per-key queues (`perKey` or `unique`).
-- Running tasks still count toward the limits of their keys.
--
-- ARGV: the key prefix, the queue, and from the second call on the number that the previous call returned. Messages
-- that arrived after the first call stay.
-- Returns 0 if nothing was left to remove.

--include read-parked.lua

local BATCH_SIZE, BATCH_BYTES = 250, 4 * 1024 * 1024
local parked = openParked(ARGV[1], ARGV[2])
local keyQueues = parked.keyQueues
local high, bytes = tonumber(ARGV[3]) or keyQueues.state.number, 0
local entryIds = parked.entryIdsAfter(0, 0, high, BATCH_SIZE)
for at = #entryIds - 1, 1, -2 do
  if bytes < BATCH_BYTES then bytes = bytes + #keyQueues.remove(entryIds[at]) end
end
keyQueues.close()
return entryIds[1] and high or 0
