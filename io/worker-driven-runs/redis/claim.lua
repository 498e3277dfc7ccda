-- In a worker-driven run (a small canvas whose workers send each next step), two senders must never send the same step.
-- So a worker that has finished a step first claims the right to continue (`core/runs/worker-driven/step-claim.ts`).
-- This script records the step's outcome and decides the claim. It refuses a claim for a step that another delivery has
-- completed, or for a run that the operator has taken over. Python and TypeScript workers call it before they send
-- anything and before they store the result. It is idempotent.
--
-- ARGV[1] is the connection's `resultKeyPrefix`. Then five values for each claim: the UID of the run, the index of the
-- step, its outcome, the key of its result under the engine's own task id, and '1' for a member of a chord or else ''.
-- A worker that compresses results reads the key itself, and passes '' instead if it holds a SUCCESS or a FAILURE.
-- Returns a `ClaimVerdict` for each.
--include records.lua
--include record-claim.lua
--include ../../results/redis/stored-status.lua
--include ../../redis/bounded-writes.lua

local prefix, verdicts = ARGV[1], {}

-- A worker stores a step's result after it has sent the next steps. So if a claimed step has no result, its worker may
-- have died before sending them.
local function hasStoredEnd(resultKey)
  if resultKey == '' then return true end
  local status = storedStatus(resultKey)
  return status == 'SUCCESS' or status == 'FAILURE'
end

local function decide(uid, step, outcome, resultKey, isChordMember)
  local run = readRun(prefix, uid, step)
  local owner, earlier = run.owner, run.earlier
  if owner == 'Operator' then
    -- The takeover treats the stored result of a claimed failure as proof that its errbacks were sent, so they must be
    -- sent first.
    local mustSendErrbacks = outcome == 'Failed' and string.match(earlier or '', '^%S+') == outcome and not hasStoredEnd(resultKey)
    return mustSendErrbacks and 'Granted' or 'TakenOver'
  end
  if owner == 'Finished' then return 'Duplicate' end
  if not run.index then
    return redis.call('EXISTS', prefix .. 'arp:r:' .. uid .. ':h') == 1 and 'TakenOver' or 'Unrecorded'
  end
  if earlier then
    local isStored = hasStoredEnd(resultKey)
    if string.match(earlier, '^%S+') == outcome then return (isChordMember or not isStored) and 'Granted' or 'Duplicate' end
    if isStored then return 'Duplicate' end
    -- The first execution may have continued the canvas, and this one has a different outcome.
    redis.call('HSET', run.key, 'owner', 'Operator')
    flag(run)
    return 'TakenOver'
  end
  recordClaim(run, step, outcome)
  return 'Granted'
end

allowBoundedWrites(recordKey(prefix, ''))
for at = 2, #ARGV, 5 do
  verdicts[#verdicts + 1] = decide(ARGV[at], ARGV[at + 1], ARGV[at + 2], ARGV[at + 3], ARGV[at + 4] ~= '')
end
updateIndexes()
return verdicts
