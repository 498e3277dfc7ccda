-- Records, in one batch, the tasks that a Celery worker on RabbitMQ has already started. Normally a worker calls
-- `claim.lua` before each task, which costs a round trip to Redis. On queues without limits, a busy worker may skip
-- that call. The reply of this script is its short-lived permission to do so (`on_rabbitmq/record_batcher.py`).
--
-- `calls.lua` describes KEYS and ARGV. The messages are those of the tasks that still run. The text passed for each is
-- the value to store in the worker's in-flight record, the Redis hash of the messages that it holds.
-- - request.taken: by queue, how many tasks have started since the last batch, including those that have ended.
-- - request.queues: the queues for which the worker requests the permission.
-- - request.incarnation: identifies this start of the worker's container.
-- - message.queue: the queue that the message came from.
--
-- Returns a JSON object:
-- - queues: the queues for which the permission is granted. It does not cover redelivered messages.
-- - withdrawn: the revoked and cancelled task ids and stamps (`discards.lua`). The permission does not cover those.
-- - lastCopy: changes whenever any worker starts a redelivered message. The caller may hold the original of that
--   message, so it must then check that its channel to RabbitMQ is still open.

--include ../../queue-rules.lua
--include calls.lua

-- The worker deletes the key when it drains or stops. The expiry is for a worker that was killed.
local BATCHING_SECONDS = 86400
-- Revoked and withdrawn ids stay for up to a week, and each reply contains all of them. Above this number the
-- permission is refused.
local MAX_WITHDRAWN = 500

local rules, marked, revoked = prefix .. 'RULES_KEY', prefix .. 'MARKED_KEY', prefix .. 'REVOKED_KEY'

-- While Redis is full the permission is refused, so that `claim.lua` decides whether a task starts.
local isFull = isRedisFull(inFlight)
if isFull then allowBoundedWrites(inFlight) end

for at, message in ipairs(request.messages) do
  redis.call('HSET', inFlight, message.tag, ARGV[at + 2])
  redis.call('ZADD', index, now(), message.tag)
  recordHeld(message)
  -- The queue may have got a limit since the last batch.
  recordStarts(rules, message.queue, serverTime(), inFlight, {message.tag})
end
for queue, count in pairs(request.taken) do countTaken(rules, queue, count) end

local queues, withdrawn = {}, {}
local isCordoned = redis.call('EXISTS', prefix .. 'arp:rest:' .. worker.pod) == 1
if not (isCordoned or isFull) and redis.call('ZCARD', marked) + redis.call('ZCARD', revoked) <= MAX_WITHDRAWN then
  withdrawn = redis.call('ZRANGE', marked, 0, -1)
  for _, member in ipairs(redis.call('ZRANGE', revoked, 0, -1)) do withdrawn[#withdrawn + 1] = member end
  for _, queue in ipairs(request.queues) do
    -- A rule that begins with three zeros has no pause, limit or key, but only a weight or a throttle (`encodeTrafficRules`).
    local rule = redis.call('HGET', rules, queue)
    if not rule or string.find(rule, '^0 0 0') and not hasThrottle(rule) then queues[#queues + 1] = queue end
  end
end
if #queues > 0 then redis.call('SET', prefix .. 'BATCHING_KEY' .. request.incarnation, '1', 'EX', BATCHING_SECONDS) end
return cjson.encode({queues = queues, withdrawn = withdrawn, lastCopy = redis.call('GET', prefix .. 'LAST_COPY_KEY') or ''})
