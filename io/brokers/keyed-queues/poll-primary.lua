-- With `unique`, only one of several equal calls runs: the primary. The others, its duplicates, wait for its outcome.
-- The worker of a long-running primary calls this script once a second. It learns whether the call was revoked, and to
-- which duplicates it should copy the primary's progress.
--
-- ARGV: the key prefix, the primary's header `UNIQUE_HEADER`, its task id, and optionally `Active`. `Active` means that
-- since its last poll the worker has run the primary, or a task that replaces it (`self.replace`). A replacement counts
-- as lost unless it is reported as active from time to time.
-- Returns a `PrimaryPoll` as JSON (`key-queues.ts`).

--include open-key-queues.lua
--include ../revokes/discards.lua

local prefix, header, id, activity = unpack(ARGV)
local name, queue = string.match(header, '^(%x+) (.+)')
local base = name and prefix .. 'KEY_QUEUES_KEY' .. queue .. '$'
local group = cjson.decode(name and redis.call('HGET', base .. 'calls', name) or '{}')
local primary = group.running
if not primary or primary.id ~= id then
  -- The primary may have been revoked after `self.replace`. The group of equal calls ends when a worker discards one
  -- task of the replacement. But the call still needs its result, and other tasks of the replacement may be running, so
  -- the reply is `Revoked`. A worker that is not `Active` gets that reply only briefly, because it polls until it gets
  -- `Ended`.
  local revokedMs = tonumber(redis.call('ZSCORE', prefix .. 'REVOKED_KEY', replacedCallMember(id)))
  local isRevoked = revokedMs and redis.call('TIME')[1] * 1000 - revokedMs < (activity == 'Active' and REVOKED_MS or CANCELLED_LEASE_MS)
  return cjson.encode(isRevoked and {status = 'Revoked', replacedAt = revokedMs} or {status = 'Ended'})
end

local poll = {status = primary.isRevoked and 'Revoked' or primary.book and 'Running' or 'Away', replacedAt = primary.replacedAt}
if primary.isReplaced or redis.call('EXISTS', base .. 'merged$' .. primary.merged) == 1 then
  allowBoundedWrites(base)
  local keyQueues = openKeyQueues(prefix, queue, redis.call('HGET', prefix .. 'RULES_KEY', queue), redis.call('TIME'))
  poll.merged = keyQueues.pollPrimary(name, group, activity == 'Active')
  keyQueues.close()
end
return cjson.encode(poll)
