-- Records that a primary, the one that runs among equal (`unique`) calls, has ended permanently, so that its duplicates
-- get its outcome. A worker calls this script before it stores the result: a client that has seen that result and calls
-- the task again must not be merged into the finished call.
--
-- ARGV: the key prefix, the message's header `UNIQUE_HEADER`, its id, and one of these:
-- - `Ended`: it has an outcome. The worker serializes that only if duplicates wait for it.
-- - `Outcome`, text: that outcome (`core/celery/headers/merged-call.ts`).
-- - `Unshared`, text: it has done its work or passed it on, but its outcome cannot be shared. With `First` a duplicate
--   runs instead. With `Last` that would undo newer work, so the duplicates end with the text, which is a failure.
-- - `Gone`: it has not done its work, because it was revoked or has expired. A duplicate runs instead.
-- - `Replaced`: it has not ended, but is about to send its replacement, whose tasks report the end.
-- - `Cancelled`: a member of a chord in its replacement was revoked. Its later end counts as `Gone`.
-- Returns `Wanted` if the worker must call again with a text, and otherwise `Done`. The script is idempotent.

--include open-key-queues.lua

local prefix, header, id, how, outcome = unpack(ARGV)
local name, queue = string.match(header, '^(%x+) (.+)')
if not name then return 'Done' end

-- Fast path: most primaries have no duplicate. Opening the per-key queues would cost several times as much as deleting
-- such a group directly.
local base = prefix .. 'KEY_QUEUES_KEY' .. queue .. '$'
local group = cjson.decode(redis.call('HGET', base .. 'calls', name) or '{}')
local alone = how ~= 'Replaced' and how ~= 'Cancelled' and not group.waiting and not group.family and group.running
local isAlone = alone and alone.id == id and not alone.mark
if isAlone and redis.call('EXISTS', base .. 'merged$' .. alone.merged, base .. 'family$' .. name) == 0 then
  redis.call('HDEL', base .. 'calls', name)
  if alone.awayUntil then redis.call('ZREM', base .. 'timers', name) end
  return 'Done'
end

allowBoundedWrites(base)
local keyQueues = openKeyQueues(prefix, queue, redis.call('HGET', prefix .. 'RULES_KEY', queue), redis.call('TIME'))
if how == 'Gone' or group.running and group.running.isCancelled then outcome = false end
if how == 'Replaced' then
  keyQueues.recordReplaced(name, id)
elseif how == 'Cancelled' then
  keyQueues.recordCancelled(name, id)
elseif keyQueues.endPrimary(name, id, outcome, how == 'Unshared') then
  return 'Wanted'
end
keyQueues.close()
if keyQueues.count() > 0 then wakeWorker(prefix .. 'WAKE_LIST_KEY' .. queue) end
return 'Done'
