-- Tells the lines of a queue that a survivor has ended for good. A worker calls it before it stores the result: whoever
-- has seen that result and calls the task again must not be merged into the run that is over.
--
-- ARGV: the prefix of the keys, the header `UNIQUE_HEADER` of the message, its id, and one of these:
--   Ended           it has an outcome, which is worth making only if merged messages wait for it
--   Outcome, text   that outcome (`core/celery/merged-call.ts`)
--   Unshared, text  it has done its work or passed it on, but its outcome cannot be shared. With `First` a merged message
--                   runs in its place. With `Last` that would undo newer work, so they end with the text, a failure
--   Gone            it has not done its work: it was revoked or has expired. A merged message runs in its place
--   Replaced        it has not ended, but is about to send its replacement, whose tasks report the end
--   Cancelled       a member of a chord in its replacement was revoked. Its end, when it comes, counts as `Gone`
-- Returns `Wanted` if the worker has to call again with a text, and otherwise `Done`. A repeated call changes nothing.

--include open-lines.lua

local prefix, header, id, how, outcome = unpack(ARGV)
local name, queue = string.match(header, '^(%x+) (.+)')
if not name then return 'Done' end

-- Most survivors have no equal call. To open the lines would cost several times as much as to forget such a one.
local base = prefix .. 'LINES_KEY' .. queue .. '$'
local group = cjson.decode(redis.call('HGET', base .. 'calls', name) or '{}')
local alone = how ~= 'Replaced' and how ~= 'Cancelled' and not group.waiting and not group.family and group.running
local isAlone = alone and alone.id == id and not alone.mark
if isAlone and redis.call('EXISTS', base .. 'merged$' .. alone.merged, base .. 'family$' .. name) == 0 then
  redis.call('HDEL', base .. 'calls', name)
  if alone.awayUntil then redis.call('ZREM', base .. 'timers', name) end
  return 'Done'
end

allowBoundedWrites(base)
local lines = openLines(prefix, queue, redis.call('HGET', prefix .. 'RULES_KEY', queue), redis.call('TIME'))
if how == 'Gone' or group.running and group.running.isCancelled then outcome = false end
if how == 'Replaced' then
  lines.noteReplaced(name, id)
elseif how == 'Cancelled' then
  lines.noteCancelled(name, id)
elseif lines.endSurvivor(name, id, outcome, how == 'Unshared') then
  return 'Wanted'
end
lines.close()
if lines.count() > 0 then ring(prefix .. 'BELL_KEY' .. queue) end
return 'Done'
