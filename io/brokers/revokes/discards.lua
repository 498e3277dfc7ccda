-- Recognizes the messages that a worker will discard instead of running them: revoked, cancelled and expired ones.
-- Celery keeps a revoke only in the memory of the workers that received it. Here Redis stores it, so it also reaches
-- workers that start later. The claim scripts and the schedule include this file. A discarded message counts toward no
-- limit of its queue.
--
-- The keys (`BrokerKeys`):
-- - revoked: a sorted set of what clients have revoked, scored by the millisecond of the revoke. A member is a task id,
--   or stands for a header value, such as a stamp: see `stampMembers` and `replacedCallMember`.
-- - marked: a sorted set of task ids that workers of every version refuse to run. Celery workers may also terminate a
--   running task whose id is here. So a revoke adds only ids of messages that are known to wait (`mark-revoked.lua`).
-- - revokeMarks:<queue>: a sorted set of the ids that revokes have added to `marked` for this queue, scored by the
--   millisecond.
-- - discarded:<queue>: a sorted set of the revoked ids whose messages workers have claimed, scored by the millisecond.
-- - revokeCutoffs: a hash, `<queue>` → a millisecond. A revoke of an id from before this cutoff stops applying to the
--   queue once it is three hours old. The field made of `headers`, a newline and the queue has the cutoff for revokes
--   of header values.
-- The operator maintains the last three (`expire-revokes.lua`).

--include ../iso-time.lua

-- Returns the members of the set of revokes that represent a stamp with one value or a list of values. Numbers that
-- cjson would round get none, or a revoke could hit the tasks of a neighbouring number.
local function stampMembers(name, values)
  local members = {}
  for _, value in ipairs(type(values) == 'table' and values or {values}) do
    local isExact = type(value) == 'string' or type(value) == 'number' and math.abs(value) < 1e14
    if isExact then members[#members + 1] = '\n' .. cjson.encode({name, value}) end
  end
  return members
end

-- Returns the member that represents all tasks in the replacement of a unique call. Only the last of them has the
-- call's id.
local function replacedCallMember(id) return '\nreplaced ' .. id end

-- The text may also be an entry of an in-flight record, whose first element is the message.
local function headersIn(text)
  local isJson, message = pcall(cjson.decode, text)
  message = isJson and type(message) == 'table' and (message[1] or message)
  return type(message) == 'table' and type(message.headers) == 'table' and message.headers or {}
end

-- Matches the pattern against the value of the first field of this name. Far cheaper than decoding the message.
local function findValue(text, field, pattern)
  local _, at = string.find(text, field, 1, true)
  return at and string.match(text, pattern, at + 1)
end

-- Protocol 1 has the id only in its body and in `correlation_id`.
local function taskIdIn(text)
  local id = findValue(text, '"id":', '^%s*"([^"]*)"') or findValue(text, '"correlation_id":', '^%s*"([^"]*)"')
  if id and string.find(id, '\\', 1, true) then id = headersIn(text).id end
  return type(id) == 'string' and id
end

-- A revoke applies for as long as it would in Celery's workers. After that it applies only to messages that may have
-- been waiting all along. `cutoffField` is a field of `revokeCutoffs`. A scheduled message has its own `store.cutoffMs`
-- instead.
local function holdsRevoke(store, member, cutoffField)
  local revokedMs = tonumber(redis.call('ZSCORE', store.prefix .. 'REVOKED_KEY', member))
  if not revokedMs or revokedMs < store.nowMs - MAX_REVOKE_AGE_MS then return false end
  if revokedMs > store.nowMs - REVOKED_MS then return true end
  return revokedMs > (store.cutoffMs or tonumber(redis.call('HGET', store.prefix .. 'REVOKE_CUTOFFS_KEY', cutoffField)) or 0)
end

-- Whether the message has a revoked stamp, or is part of the replacement of a call that `revoke_unique` has revoked.
local function hasRevokedHeader(store, text, queue)
  local mayHave = findValue(text, '"stamped_headers":', '^%s*%[%s*"') or findValue(text, '"REPLACED_CALLS_HEADER":', '^%s*"')
  if not mayHave then return false end
  local function listIn(value) return type(value) == 'table' and value or {} end
  local headers, cutoffField = headersIn(text), 'headers\n' .. queue
  for _, name in ipairs(listIn(headers.stamped_headers)) do
    for _, member in ipairs(stampMembers(name, listIn(headers.stamps)[name])) do
      if holdsRevoke(store, member, cutoffField) then return true end
    end
  end
  local isJson, calls = pcall(cjson.decode, headers['REPLACED_CALLS_HEADER'])
  for _, call in ipairs(listIn(isJson and calls)) do
    local id = listIn(call)[2]
    if type(id) == 'string' and holdsRevoke(store, replacedCallMember(id), cutoffField) then return true end
  end
  return false
end

-- `store` has the key `prefix`, the server's `nowMs`, and `hasRevokes` and `hasMarks` if those keys may exist.
local function isRevokedMessage(store, text, queue, id)
  id = id or taskIdIn(text)
  if id and store.hasMarks and redis.call('ZSCORE', store.prefix .. 'MARKED_KEY', id) then return true end
  return store.hasRevokes and (id and holdsRevoke(store, id, queue) or hasRevokedHeader(store, text, queue))
end

-- Call it when a worker claims a revoked message, so that its id can be used again later. A full server may refuse the
-- write.
local function recordDiscard(store, text, queue)
  local key, id = store.prefix .. 'DISCARDED_KEY' .. queue, taskIdIn(text)
  local isStored = id and (redis.call('ZSCORE', store.prefix .. 'REVOKED_KEY', id)
    or redis.call('ZSCORE', store.prefix .. 'REVOKE_MARKS_KEY' .. queue, id))
  if not isStored then return end
  redis.pcall('ZADD', key, string.format('%.0f', store.nowMs), id)
  redis.call('PEXPIRE', key, MAX_REVOKE_AGE_MS)
end

-- Uses the worker's clock, so the worker also sees the message as expired.
local function hasExpired(text, workerNowMs)
  local expires = workerNowMs and findValue(text, '"expires":', '^%s*"([^"]*)"')
  local expiresMs = expires and isoTimeMs(expires)
  return expiresMs and expiresMs < workerNowMs and headersIn(text).expires == expires
end
