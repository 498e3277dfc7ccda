-- Decides whether a redelivered step has ended, so that the worker drops its message. Python and TypeScript workers
-- call it on the results Redis, for a step of any kind of run. It writes nothing.
--
-- ARGV: the connection's `resultKeyPrefix`; the step's encoded id; the key of its result; the index of the step if
-- workers drive its run, or else ''; '1' for a member of a chord, or else ''; and optionally the state of a compressed
-- result, which a script cannot read.
-- Returns 1 if the step has ended, or else 0.
--include records.lua
--include ../../results/redis/stored-status.lua

local prefix, stepId, resultKey, step, isChordMember, givenStatus = unpack(ARGV)
local run48, status = run48Of(stepId), givenStatus or storedStatus(resultKey)
local hasOutcome = status == 'SUCCESS' or status == 'FAILURE' or status == 'REVOKED'

local function hasEnded()
  local index, owner, claim
  if step ~= '' then index, owner, claim = unpack(redis.call('HMGET', recordKey(prefix, run48), 'index', 'owner', step)) end
  if owner == 'Finished' then return true end
  -- A worker claims a step, sends its successors, and then stores its result. The audit finds a chord's unsent body.
  if index and not owner then return claim and hasOutcome end
  -- The engine continues from the stored outcome.
  if redis.call('HEXISTS', prefix .. 'RUN_REGISTRY_KEY' .. tonumber(string.sub(run48, 1, 2), 16), run48) == 1 then return hasOutcome end
  if redis.call('EXISTS', prefix .. 'ENDED_RUN_KEY' .. run48) == 1 then return true end
  if step == '' or owner then return hasOutcome end
  -- Without its record the run is a native canvas. Nobody would repeat what follows the result: errbacks, and the chord.
  return status == 'SUCCESS' and isChordMember == ''
end

return hasEnded() and 1 or 0
