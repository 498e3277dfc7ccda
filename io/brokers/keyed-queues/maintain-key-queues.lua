-- The operator's periodic maintenance of a keyed queue (a TaskQueue with `perKey` or `unique`), so that its per-key
-- queues stay current without a worker. It moves one batch of messages into them, or returns one to the lists if the
-- key rules were removed, and wakes a worker if a task can start.
--
-- ARGV: a JSON object.
-- - request.prefix, request.queue: the key prefix and the queue.
-- - request.endings: the suffixes of the queue's Redis lists.
-- - request.withinMs: the horizon for `startable`.
-- Returns a `KeyQueuesReading` as JSON.

--include open-key-queues.lua

local request = cjson.decode(ARGV[1])
local prefix, queue = request.prefix, request.queue
local keyQueues = openKeyQueues(prefix, queue, redis.call('HGET', prefix .. 'RULES_KEY', queue), redis.call('TIME'))
keyQueues.maintain(request.endings)
if keyQueues.isOpen and keyQueues.restoreDue(200) then keyQueues.hasWorkLeft = true end
local wakeList, nextInMs = prefix .. 'WAKE_LIST_KEY' .. queue, keyQueues.nextInMs()
if (keyQueues.hasReadyKeys() or keyQueues.hasMerged()) and redis.call('EXISTS', wakeList) == 0 then wakeWorker(wakeList) end
local reading = {
  parked = keyQueues.count(), unsorted = keyQueues.unsorted, startable = keyQueues.startsWithin(request.withinMs),
  merged = keyQueues.isRemoved and 0 or keyQueues.state.merged, hasWorkLeft = keyQueues.hasWorkLeft, hasRoom = keyQueues.hasCapacity(),
  nextInMs = nextInMs < math.huge and nextInMs or nil,
}
keyQueues.addRuleCounts(reading)
keyQueues.close()
return cjson.encode(reading)
