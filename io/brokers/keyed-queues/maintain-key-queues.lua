-- The operator's periodic maintenance of a keyed queue (a TaskQueue with `perKey` or `unique`). New messages arrive in
-- the queue's Redis lists, and must be sorted into one queue per key, even while no worker runs. This script sorts one
-- batch. If those options were removed, it moves one batch back to the lists instead. It also wakes a worker if a task
-- can start.
--
-- ARGV: a JSON object.
-- - request.prefix, request.queue: the key prefix and the queue.
-- - request.endings: the suffixes of the queue's Redis lists.
-- - request.withinMs: the reply's `startable` counts the tasks that the per-key limits let start within this time.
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
