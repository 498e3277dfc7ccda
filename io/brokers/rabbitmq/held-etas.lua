-- Part of `schedule.lua` and `park.lua`. With RabbitMQ as the broker, a message moves to Redis for its wait only if its
-- queue has `etaWaitsIn: Redis`. Otherwise its consumer holds it unacknowledged, and Redis only has a note of that.
-- A script must define `prefix` before it includes this file.
--
-- The keys, after the prefix `BrokerKeys.schedule`:
-- - `trusted`: the set of queues with `etaWaitsIn: Redis`.
-- - `held:<queue>`: a sorted set of the task ids that consumers hold, scored by the millisecond at which each note lapses.
-- - `republished:<queue>`: the same for those that are back in their queue before their eta, until a consumer receives them.
-- - `held`: the same for the queues that have such notes.

local heldEtas = {queuesKey = prefix .. 'SCHEDULE_KEY' .. 'held', trustedKey = prefix .. 'SCHEDULE_KEY' .. 'trusted'}

function heldEtas.isTrusted(queue) return redis.call('SISMEMBER', heldEtas.trustedKey, queue) == 1 end
function heldEtas.keyOf(queue) return heldEtas.queuesKey .. ':' .. queue end
function heldEtas.republishedKeyOf(queue) return prefix .. 'SCHEDULE_KEY' .. 'republished:' .. queue end

-- A consumer republishes a message at least every `ETA_HOLD_MS`, and the next one renews the note. A full Redis gets none.
function heldEtas.note(queue, id, nowMs, delayMs, isRepublished)
  local NOTE_MS = ETA_HOLD_MS + 60000
  local function add(key, member)
    redis.pcall('ZADD', key, 'GT', math.ceil(nowMs + math.min(delayMs, NOTE_MS)), member)
    redis.call('ZREMRANGEBYSCORE', key, '-inf', nowMs)
    redis.call('PEXPIRE', key, NOTE_MS)
  end
  add(heldEtas.keyOf(queue), id)
  add(heldEtas.queuesKey, queue)
  if isRepublished then add(heldEtas.republishedKeyOf(queue), id) else redis.call('ZREM', heldEtas.republishedKeyOf(queue), id) end
end

function heldEtas.removeNotes(queue, ...)
  redis.call('ZREM', heldEtas.keyOf(queue), ...)
  redis.call('ZREM', heldEtas.republishedKeyOf(queue), ...)
end
