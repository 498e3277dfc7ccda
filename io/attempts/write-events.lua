-- Writes a worker's attempt events, each of which says that a task has started or ended. The script appends a batch of
-- events to a size-limited list, which the operator aggregates. For each Workflow task, it also stores the latest event
-- under a key of its own. Those keys are named and published like task results, so the operator's subscription to
-- results receives them. TypeScript and Celery workers call this script.
--
-- KEYS: the event list, its size in bytes, then the key of each latest event.
-- ARGV: the batch or '', then for each of those keys an event, the start time of its attempt, and its TTL in
-- milliseconds.
-- Returns nothing.

--include ../redis/reserve.lua

local eventList, bytesKey, batch = KEYS[1], KEYS[2], ARGV[1]
-- The latest events may use the memory reserve, because runs need them to continue. The batch is dropped instead, and
-- the reader detects the gap from the batch numbers.
if #KEYS > 2 and isRedisFull(eventList) and useReserve(eventList) then batch = '' end
for at = 3, #KEYS do
  local event, beganAtMs, ttlMs = ARGV[at * 3 - 7], tonumber(ARGV[at * 3 - 6]), ARGV[at * 3 - 5]
  local before = redis.call('GET', KEYS[at]) or ''
  if (tonumber(string.match(before, '"beganAtMs":(%d+)')) or 0) <= beganAtMs then
    redis.call('SET', KEYS[at], event, 'PX', ttlMs)
    if event ~= before then redis.call('PUBLISH', KEYS[at], event) end
  end
end
if batch == '' then return end
if redis.call('LPUSH', eventList, batch) == 1 then redis.call('DEL', bytesKey) end
local bytes = redis.call('INCRBY', bytesKey, #batch)
while bytes > MAX_EVENT_LIST_BYTES do
  local oldest = redis.call('RPOP', eventList)
  if not oldest then break end
  bytes = redis.call('DECRBY', bytesKey, #oldest)
end
redis.call('EXPIRE', eventList, 86400)
redis.call('EXPIRE', bytesKey, 86400)
