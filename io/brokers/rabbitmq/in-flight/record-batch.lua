-- The fast path of Celery workers on RabbitMQ: on queues without limits they start tasks without first asking Redis
-- whether each may run (`claim.lua`), and record them as in flight afterwards in batches. This script records one
-- batch, and renews the worker's permission to work that way. `calls.lua` describes the keys and `worker`. The texts
-- are the entries of the tasks that still run.
--
-- - request.taken: by queue, how many tasks have started since the last batch, including those that have ended.
-- - request.queues: the queues for which the worker requests the permission.
-- - request.incarnation: this start of its container.
-- - message.queue
--
-- Returns a JSON object:
-- - queues: the queues for which `claim.lua` would now let every first delivery run, unless it is withdrawn.
-- - withdrawn: the members of the sets of revoked and withdrawn ids (`discards.lua`).
-- - lastCopy: changes whenever a redelivered message starts, which may have overtaken a first delivery.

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
  older.recordNewCall(message, true)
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
    -- A rule that begins with three zeros has no pause, limit or key, but only a weight (`encodeTrafficRules`).
    local rule = redis.call('HGET', rules, queue)
    if not rule or string.find(rule, '^0 0 0') then queues[#queues + 1] = queue end
  end
end
if #queues > 0 then redis.call('SET', prefix .. 'BATCHING_KEY' .. request.incarnation, '1', 'EX', BATCHING_SECONDS) end
return cjson.encode({queues = queues, withdrawn = withdrawn, lastCopy = redis.call('GET', prefix .. 'LAST_COPY_KEY') or ''})
