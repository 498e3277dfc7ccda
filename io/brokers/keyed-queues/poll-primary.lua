-- Returns the state of a long-running deduplicated (`unique`) call to the worker that runs its primary (the one of the
-- equal calls that runs): whether it was revoked, and which duplicates should show its progress. Workers call this
-- script once a second.
--
-- ARGV: the key prefix, the primary's header `UNIQUE_HEADER`, its id, and `Active` if the worker has run the primary or
-- a task of its replacement since its last poll. That renews the lease of a replacement.
-- Returns a `PrimaryPoll` as JSON (`key-queues.ts`).

--include open-key-queues.lua
--include ../revokes/discards.lua

local prefix, header, id, activity = unpack(ARGV)
local name, queue = string.match(header, '^(%x+) (.+)')
local base = name and prefix .. 'KEY_QUEUES_KEY' .. queue .. '$'
local group = cjson.decode(name and redis.call('HGET', base .. 'calls', name) or '{}')
local primary = group.running
if not primary or primary.id ~= id then
  -- A discarded task of a revoked replacement ends the group, but the call still needs its result and other tasks may
  -- be running. An idle worker gets this reply only briefly, because it polls until the call has ended.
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
