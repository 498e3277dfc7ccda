-- Part of `calls.lua`: lets current workers share a RabbitMQ queue with workers of 0.3.0 and before. Those recognize
-- redelivered messages by other Redis keys, which differ between TypeScript and Celery workers. So a current worker
-- also reads and writes the old keys that `worker.olderFormat` names. Once no old worker can be on a queue, delete this
-- file, every use of `older`, and the old keys in `sample-etas.ts` and `renew-keys.ts`.
--
-- - older.endedKey: optional. A Redis key. Unless it exists, `isOver` is false for a first delivery.
-- - older.verdictOf: returns the verdict `Copy` or `Held` (`claim.lua`) if an older worker has the message.
-- - older.isOver: returns whether an older worker has recorded the end of the message's task.
-- - older.recordNewCall: records that a new message with the same task id has arrived.
-- - older.recordHeld, older.recordFinished: record that this worker holds the message, or has finished with it.

local older = {}

if worker.olderFormat == 'Attempts' then
  -- `<retries>.<id>` maps to a tag in `unacked`, or to the second at which the task ended. Newer workers also write the
  -- same value under `<retries>.<id>#`, which distinguishes their entries from those that may belong to another call.
  local attempts, retried, RETRIED_SECONDS = prefix .. 'arp:attempts', prefix .. 'arp:retried', 3600
  local function namesOf(message)
    if not message.attempt then
      local id, retries = string.match(message.call, '^(.*)%.([^.]*)#')
      message.attempt, message.ofNewer = retries .. '.' .. id, retries .. '.' .. id .. '#'
    end
    return message.attempt, message.ofNewer
  end
  older.endedKey = retried
  function older.verdictOf(message)
    local tag, ofNewer = unpack(redis.call('HMGET', attempts, namesOf(message)))
    return tag and tag ~= ofNewer and redis.call('HEXISTS', inFlight, tag) == 1 and 'Copy'
  end
  function older.isOver(message)
    local at, ofNewer = unpack(redis.call('ZMSCORE', retried, namesOf(message)))
    return at and at ~= ofNewer
  end
  function older.recordNewCall(message, isPlain)
    if not isPlain then redis.call('ZREM', retried, namesOf(message)) end
  end
  function older.recordHeld(message)
    local attempt, ofNewer = namesOf(message)
    redis.call('HSET', attempts, attempt, message.tag, ofNewer, message.tag)
  end
  function older.recordFinished(message, hasRun)
    local attempt, ofNewer = namesOf(message)
    if hasRun or redis.call('HGET', attempts, attempt) == message.tag then redis.call('HDEL', attempts, attempt, ofNewer) end
    if message.overSeconds < RETRIED_SECONDS then return end
    local second = serverTime()[1]
    redis.call('ZADD', retried, second, attempt, second, ofNewer)
    redis.call('ZREMRANGEBYSCORE', retried, 0, second - RETRIED_SECONDS)
    redis.call('EXPIRE', retried, RETRIED_SECONDS)
  end
else
  -- Format `Done`: a worker holds a message if any in-flight record has its tag. The call maps to the time until which
  -- its copies are dropped. 0.2.0 knows only the bare tag, and `<tag>#` says that the bare tag is not from such a
  -- worker.
  local done = prefix .. 'arp:done'
  -- Searching thousands of records for each redelivery would block the server. So a large fleet caches which records
  -- may be those of older workers, for less time than a worker needs to start.
  local function recordsToSearch()
    local books, cache, MAX_UNCACHED, CACHE_MS = prefix .. 'arp:books', prefix .. 'arp:older-sets', 200, 1000
    if redis.call('HLEN', books) <= MAX_UNCACHED then return redis.call('HKEYS', books) end
    local cached = redis.call('GET', cache)
    if cached then return cjson.decode(cached) end
    local all, names = redis.call('HGETALL', books), {}
    for at = 1, #all, 2 do
      if not string.find(all[at + 1], '"recordsCalls"', 1, true) then names[#names + 1] = all[at] end
    end
    redis.pcall('SET', cache, cjson.encode(names), 'PX', CACHE_MS)
    return names
  end
  function older.verdictOf(message)
    if not message.isAgain then return nil end
    for _, name in ipairs(recordsToSearch()) do
      local other = prefix .. 'unacked:' .. name
      local queue, isHeld = queueOfEntry(other, message.tag)
      if other ~= inFlight and isHeld and (queue or message.queue) == message.queue then return 'Held' end
    end
  end
  function older.isOver(message)
    if not message.isAgain then return false end
    local times = redis.call('ZMSCORE', done, message.call, message.tag, message.tag .. '#')
    local function has(at) return (tonumber(times[at]) or 0) > request.now end
    -- A whole second is from a newer worker, which has also recorded the end under the call, for the right queue.
    return (has(1) and times[1] % 1 ~= 0) or (has(2) and not has(3))
  end
  function older.recordNewCall(message) redis.call('ZREM', done, message.tag, message.call) end
  function older.recordHeld(message)
    if message.isAgain then older.recordNewCall(message) end
  end
  function older.recordFinished(message)
    if message.overSeconds == 0 then return end
    -- Whole seconds, because Redis parses every non-integer score of a small sorted set for each member that it adds.
    local untilTime = string.format('%d', request.now + message.overSeconds + 1)
    -- Cleaning up in one call of sixteen is enough.
    if string.sub(message.call, -1) == '0' then redis.call('ZREMRANGEBYSCORE', done, 0, request.now) end
    redis.call('ZADD', done, untilTime, message.tag, untilTime, message.tag .. '#', untilTime, message.call)
  end
end
