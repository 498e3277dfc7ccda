-- Records how a worker's attempts have ended, compares its pod with its siblings (the other pods of the pool), and
-- decides whether the pod is ejected. Both runtimes call it, so ejection needs no operator. A worker calls it after each
-- failure, before it frees the slot, and otherwise about once a second (`docs/design/ejection.md`).
--
-- KEYS: none. ARGV: two JSON objects, `HealthReporter` and `HealthReport` of `pod-health.ts`.
-- Returns a `HealthVerdict`.

--include ../../redis/bounded-writes.lua

-- This many failures in a row pause a pod, and as many more eject it. The pause outlasts a rate limit per second.
local MIN_STREAK, PAUSE_MS = 3, 1000
-- A pod whose first attempts of a task all fail pauses whenever its streak suffices for a verdict, so that the operator
-- can undo its release before it has failed a whole backlog. The thresholds come from `core/pools/releases/`.
local VERDICT_PAUSE_MS = 15000
-- Each period ends with another failed task if the pod is still broken, so the periods grow quickly.
local FIRST_PERIOD_MS, GROWTH, MAX_PERIOD_MS = 15000, 8, 8 * 3600000
-- How long an unconfirmed ejection lasts without a success of a sibling. The pod takes tasks again within a minute.
local MAX_SILENCE_MS = 55000
-- The least that `expires` shortens it to. Successes are reported only once a second.
local MIN_SILENCE_MS = 3000
-- How long a pod leaves the waiting calls to its siblings before it looks for other tasks again.
local YIELD_MS = 4000
-- How long a success or a failure counts as current.
local RECENT_MS = 3600000
local RETENTION_MS = 86400000
-- The worker renews its cordon every second.
local CORDON_MS = 10000
-- Ends the slow start of a pod that gets only other tasks than the one that it failed.
local SLOW_START_REPORTS = 10
-- In a larger pool, the pods that have reported last stand for all. Reading thousands would block the server.
local MAX_COMPARED = 200

local worker, report = cjson.decode(ARGV[1]), cjson.decode(ARGV[2])
local prefix, time = worker.prefix, redis.call('TIME')
local nowMs = time[1] * 1000 + math.floor(time[2] / 1000)
local poolKey = prefix .. 'arp:health:pool:' .. worker.pool
-- The least time (ms) that a recent call of the pool had left until its `expires`.
local expiryKey = prefix .. 'arp:health:expiry:' .. worker.pool

local function read(key)
  local text = redis.call('GET', key)
  return text and cjson.decode(text) or {}
end
local function write(key, value, ttlMs) redis.call('SET', key, cjson.encode(value), 'PX', ttlMs) end

local function cordonKey(pod) return prefix .. 'arp:rest:' .. pod end
-- A `StoredEjection`, with these private fields:
-- - level: how many periods have followed each other. Absent once the pod has completed the task again.
-- - incarnation: the worker that must restart. hasRestarted: one has done so since the pod last completed the task.
-- - confirmedMs, isProven: see `recordSuccessElsewhere`. slowReports: what remains of the slow start.
-- - sinceMs: when the pod was last in service. freeSlotMs, overdueMs: see `endIfOverdue`.
-- - failsOthers: it has failed a second task while it was out. yieldsUntilMs: see `verdictWhileEjected`.
-- - pausedUntilMs: a pause is no ejection, so the record may have only this field.
local function ejectionKey(pod) return prefix .. 'EJECTION_KEY' .. pod end
-- `{succeededMs, failedMs, streak, pausedStreak, errorType, calls, compareAtMs}`. The streak is the number of failures
-- since the last success.
local function outcomesKey(pod, task) return prefix .. 'arp:health:task:' .. pod .. ':' .. task end
-- `{streak, untilMs, recoveredMs}`: see `recordRecovery`.
local function thresholdKey(task, errorType)
  return prefix .. 'arp:health:error:' .. worker.pool .. ':' .. task .. ':' .. errorType
end
-- A hash of the ejected pods on which a call has failed, with the time.
local function callKey(call) return prefix .. 'arp:health:call:' .. worker.pool .. ':' .. call end

local ejection = read(ejectionKey(worker.pod))
local function save() write(ejectionKey(worker.pod), ejection, RETENTION_MS) end
local function isOut(each) return each.state == 'Ejected' or each.state == 'Restarting' end
local function isOpen(each) return isOut(each) or each.state == 'Probation' end
-- Whether more than its failures speaks against this pod: a call has succeeded elsewhere, or the error is fatal.
local function isConfirmed() return ejection.confirmedMs or ejection.hasRestarted or ejection.reason == 'FatalError' end

local function thresholdOf(task, errorType)
  local threshold = read(thresholdKey(task, errorType))
  if (threshold.untilMs or 0) < nowMs then threshold.streak = MIN_STREAK end
  return threshold
end

-- A streak that has ended by itself is normal for this task and error, so an ejection needs a much longer one. The
-- threshold rises in steps of one, so that a single outage hardly changes it. An error that a pause has cured, such as
-- a rate limit, would cut its streak short each time, so it raises the threshold at once. So does a streak for which the
-- pod was ejected in vain, such as one tenant's bad input.
local function recordRecovery(task, outcomes, beganMs, wasEjected)
  local threshold, wanted = thresholdOf(task, outcomes.errorType), 2 * outcomes.streak + 2
  if 2 * wanted > threshold.streak then threshold.untilMs = nowMs + RECENT_MS end
  if wanted > threshold.streak then threshold.streak = wasEjected and wanted or threshold.streak + 1 end
  local pausedUntilMs = outcomes.pausedStreak and ejection.pausedUntilMs
  if pausedUntilMs and outcomes.failedMs < pausedUntilMs and beganMs >= pausedUntilMs then
    threshold.streak = math.max(threshold.streak, 4 * outcomes.pausedStreak)
  end
  threshold.recoveredMs = nowMs
  write(thresholdKey(task, outcomes.errorType), threshold, RETENTION_MS)
end

local function recordSuccess(task, ageMs)
  local isEjectedTask = ejection.level and ejection.task == task
  local isSuspected = isEjectedTask and isOpen(ejection)
  -- An attempt that began before the ejection may have used the device before it broke.
  if isSuspected and (isOut(ejection) or nowMs - ageMs < ejection.atMs) then return end
  local outcomes = read(outcomesKey(worker.pod, task))
  if outcomes.streak and not (isSuspected and isConfirmed()) then recordRecovery(task, outcomes, nowMs - ageMs, isSuspected) end
  write(outcomesKey(worker.pod, task), {succeededMs = nowMs}, RECENT_MS)
  if outcomes.pausedStreak then ejection.pausedUntilMs = nil end
  if isEjectedTask then ejection.state, ejection.level, ejection.hasRestarted = 'Readmitted', nil, nil end
  if isEjectedTask or outcomes.pausedStreak then save() end
end

-- One call that succeeds here after it has failed on `pod` proves nothing: an outage may have ended in between. The
-- proof is that `pod` fails again after that success, and that this call too succeeds elsewhere, while no sibling has
-- had the same error and recovered.
local function recordSuccessElsewhere(pod, failedMs)
  local other = read(ejectionKey(pod))
  if pod == worker.pod or not isOpen(other) then return end
  local recoveredMs = thresholdOf(other.task, other.errorType).recoveredMs or 0
  if recoveredMs >= failedMs then return end
  if (other.confirmedMs or 0) <= recoveredMs then other.confirmedMs = nowMs end
  if failedMs > other.confirmedMs then other.isProven = true end
  write(ejectionKey(pod), other, RETENTION_MS)
end

local function leaseKey(pod) return prefix .. 'arp:w:' .. pod .. '.' .. (redis.call('GET', prefix .. 'arp:i:' .. pod) or '') end

local function isBeingRemoved(pod)
  local cordon = redis.call('GET', cordonKey(pod))
  return cordon and cordon ~= 'EJECTION_CORDON'
end

local function hasFreeSlot(pods)
  for _, pod in ipairs(pods) do
    local lease = read(leaseKey(pod))
    if (lease.running or 0) + (lease.loadingSlots or 0) < (lease.room or lease.slots or 1) then return true end
  end
  return false
end

-- When a sibling last completed a task, if it does much better at it. After a fatal error, it need not have yet.
local function successIfBetter(pod, task, streak, isFatal)
  local outcomes = read(outcomesKey(pod, task))
  local failures, succeededMs = outcomes.streak or 0, outcomes.succeededMs or 0
  local isBetter = failures < MIN_STREAK and 2 * MIN_STREAK * failures < streak
  return isBetter and (isFatal or nowMs - succeededMs < RECENT_MS) and succeededMs
end

-- Returns `{pods, succeededMs}` for the siblings in service, but only if this pod may be out: one of them does better,
-- and at least half of the pool stays in service.
local function betterSiblings(task, errorType, streak, isFatal)
  if not isFatal and streak < thresholdOf(task, errorType).streak then return nil end
  local out, pods, latestMs = 1, {}, -1
  for _, pod in ipairs(redis.call('ZRANGE', poolKey, -MAX_COMPARED, -1)) do
    if pod ~= worker.pod and redis.call('EXISTS', leaseKey(pod)) == 1 and not isBeingRemoved(pod) then
      if isOut(read(ejectionKey(pod))) then
        out = out + 1
      else
        pods[#pods + 1], latestMs = pod, math.max(latestMs, successIfBetter(pod, task, streak, isFatal) or -1)
      end
    end
  end
  return latestMs >= 0 and out <= #pods and {pods = pods, succeededMs = latestMs} or nil
end

local function eject(failure, outcomes)
  if not (isOpen(ejection) and ejection.task == failure.task) then
    ejection.confirmedMs, ejection.isProven, ejection.failsOthers = nil, nil, nil
  end
  -- A probation that fails at once does not give the siblings more time.
  if not (isOpen(ejection) and ejection.sinceMs and nowMs < ejection.untilMs + 5000) then ejection.sinceMs = nowMs end
  ejection.level, ejection.count = (ejection.level or 0) + 1, (ejection.count or 0) + 1
  ejection.atMs, ejection.pausedUntilMs = nowMs, nil
  ejection.untilMs = nowMs + math.min(FIRST_PERIOD_MS * GROWTH ^ (ejection.level - 1), MAX_PERIOD_MS)
  ejection.task, ejection.errorType, ejection.error = failure.task, failure.errorType, failure.error
  ejection.state = failure.isFatal and 'Restarting' or 'Ejected'
  ejection.reason = failure.isFatal and 'FatalError' or 'RepeatedFailures'
  ejection.incarnation, ejection.restarts, ejection.streak = worker.incarnation, ejection.restarts or 0, outcomes.streak
  save()
  for _, call in ipairs(outcomes.calls) do
    redis.call('HSET', callKey(call.id), worker.pod, call.atMs)
    redis.call('PEXPIRE', callKey(call.id), RETENTION_MS)
  end
  outcomes.calls = {}
end

local function pauseOrEject(failure, outcomes)
  -- A pod that has never completed the task, and has kept failing until a sibling did, gains nothing from a pause.
  local mayRecover = outcomes.succeededMs or outcomes.streak == thresholdOf(failure.task, failure.errorType).streak
  local wasEjected = ejection.level and ejection.task == failure.task
  if mayRecover and not wasEjected and not outcomes.pausedStreak then
    outcomes.pausedStreak, ejection.pausedUntilMs = outcomes.streak, nowMs + PAUSE_MS
    save()
  elseif outcomes.streak >= (outcomes.pausedStreak or 0) + MIN_STREAK then
    eject(failure, outcomes)
  end
end

local function pauseForVerdict(outcomes)
  if outcomes.streak ~= FAILURES_FOR_VERDICT and outcomes.streak ~= FAILURES_IN_DOUBT then return end
  if outcomes.succeededMs or isOpen(ejection) then return end
  ejection.pausedUntilMs = nowMs + VERDICT_PAUSE_MS
  save()
end

local function recordFailure(failure)
  local outcomes = read(outcomesKey(worker.pod, failure.task))
  -- A long ejection outlasts the record of its streak.
  local before = outcomes.streak or (isOpen(ejection) and ejection.task == failure.task and ejection.streak) or 0
  outcomes.streak, outcomes.errorType, outcomes.calls = before + 1, failure.errorType, outcomes.calls or {}
  outcomes.failedMs = nowMs
  table.insert(outcomes.calls, {id = failure.call, atMs = nowMs})
  if #outcomes.calls > MIN_STREAK then table.remove(outcomes.calls, 1) end
  if failure.isFatal then
    if ejection.state ~= 'Restarting' then eject(failure, outcomes) end
  elseif isOut(ejection) then
    ejection.failsOthers = ejection.failsOthers or (failure.task ~= ejection.task and outcomes.streak >= MIN_STREAK)
    save()
  elseif nowMs >= math.max(outcomes.compareAtMs or 0, ejection.pausedUntilMs or 0) then
    local siblings = betterSiblings(failure.task, failure.errorType, outcomes.streak)
    if siblings and siblings.succeededMs > (ejection.overdueMs or 0) then
      pauseOrEject(failure, outcomes)
    elseif outcomes.streak > 2 * MIN_STREAK then
      -- A comparison reads many pods, and in an outage every pod fails. This keeps the pool to 10,000 reads a second.
      local pods = redis.call('ZCARD', poolKey)
      outcomes.compareAtMs = nowMs + math.floor(pods * math.min(pods, MAX_COMPARED) / 10)
    end
  end
  if worker.pausesForVerdict then pauseForVerdict(outcomes) end
  write(outcomesKey(worker.pod, failure.task), outcomes, RECENT_MS)
end

local function recordRestart()
  -- The first restart may well have helped. After later ones, the rest of the period is the backoff.
  if not ejection.hasRestarted then ejection.untilMs = nowMs end
  ejection.state, ejection.restarts, ejection.hasRestarted = 'Ejected', ejection.restarts + 1, true
  ejection.confirmedMs, ejection.isProven = nil, nil
  save()
end

local function shortestExpiryMs() return tonumber(redis.call('GET', expiryKey)) or math.huge end

-- Only a call with a similar time renews the shortest one, so that it lapses when such calls have stopped.
local function recordExpiry(leftMs)
  local shortestMs = shortestExpiryMs()
  if leftMs < 2 * shortestMs then write(expiryKey, math.min(leftMs, shortestMs), RECENT_MS) end
end

-- Ends the period once no sibling keeps completing the task. A busy sibling can neither fail it too nor take the
-- waiting calls, so the pod is not ejected again before the next success. Calls wait only while all siblings are busy,
-- and then for at most half of the time after which they may expire.
local function endIfOverdue(siblings)
  local isFree = hasFreeSlot(siblings.pods)
  if isFree then
    ejection.freeSlotMs = nowMs
    save()
  end
  local silentSinceMs = math.max(siblings.succeededMs, ejection.sinceMs or ejection.atMs)
  local expiringMs = math.max(silentSinceMs, ejection.freeSlotMs or 0) + math.max(MIN_SILENCE_MS, shortestExpiryMs() / 2)
  if nowMs < math.min(silentSinceMs + MAX_SILENCE_MS, expiringMs) then return end
  ejection.untilMs, ejection.sinceMs = nowMs, nil
  if not isFree then ejection.overdueMs = siblings.succeededMs end
end

local function nextState(siblings)
  local state, isFatal = ejection.state, ejection.reason == 'FatalError'
  local mustRestart = ejection.isProven and not isFatal
  if state == 'Restarting' and isFatal then return state end
  if not mustRestart and (state == 'Probation' or nowMs >= ejection.untilMs) then return 'Probation' end
  if not siblings then return isFatal and 'Probation' or 'Readmitted' end
  return mustRestart and 'Restarting' or 'Ejected'
end

local function advance(siblings)
  if siblings and ejection.state == 'Ejected' and not isConfirmed() then endIfOverdue(siblings) end
  local state = nextState(siblings)
  if state == ejection.state then return end
  -- The period was cut short, so the next one is no longer.
  if state == 'Readmitted' then ejection.level = ejection.level - 1 end
  ejection.state, ejection.incarnation, ejection.slowReports = state, worker.incarnation, SLOW_START_REPORTS
  save()
end

-- The failures of one task are no reason to let others wait, so the pod runs those while its siblings are stuck in long
-- tasks. It returns the calls that it has skipped whenever a sibling could take one, or it can hold no more.
local function verdictWhileEjected(siblings)
  if isConfirmed() or ejection.failsOthers or isBeingRemoved(worker.pod) or hasFreeSlot(siblings.pods) then return 'Wait' end
  if report.skipsNoMore then
    ejection.yieldsUntilMs = nowMs + YIELD_MS
    save()
  end
  local isMoving = siblings.succeededMs > ejection.atMs and nowMs < siblings.succeededMs + YIELD_MS
  return (isMoving or nowMs < (ejection.yieldsUntilMs or 0)) and 'Wait' or 'Skip:' .. ejection.task
end

local function verdictOfEjection()
  local isCompared = isOut(ejection) or ejection.isProven
  local siblings = isCompared and betterSiblings(ejection.task, ejection.errorType, ejection.streak, ejection.reason == 'FatalError')
  advance(siblings)
  if ejection.state == 'Restarting' then return 'Restart' end
  if ejection.state == 'Ejected' then return verdictWhileEjected(siblings) end
  if ejection.state ~= 'Probation' or ejection.slowReports == 0 then return 'Serve' end
  if report.isBusy or next(report.succeeded) then
    ejection.slowReports = ejection.slowReports - 1
    save()
  end
  return 'SlowStart'
end

allowBoundedWrites(poolKey)
if report.isStopping then
  redis.call('ZREM', poolKey, worker.pod)
  return 'Serve'
end
if redis.call('ZADD', poolKey, nowMs, worker.pod) == 1 then redis.call('ZREMRANGEBYSCORE', poolKey, 0, nowMs - RECENT_MS) end
redis.call('PEXPIRE', poolKey, RECENT_MS)

if ejection.state == 'Restarting' and ejection.incarnation ~= worker.incarnation then recordRestart() end
for task, ageMs in pairs(report.succeeded) do recordSuccess(task, ageMs) end
for _, call in ipairs(report.retried) do
  local failed = redis.call('HGETALL', callKey(call))
  for at = 1, #failed, 2 do recordSuccessElsewhere(failed[at], tonumber(failed[at + 1])) end
end
if type(report.expiresInMs) == 'number' then recordExpiry(report.expiresInMs) end
if report.failure then recordFailure(report.failure) end
local verdict = 'Serve'
if isOpen(ejection) then
  verdict = verdictOfEjection()
  -- The claim scripts enforce the cordon. One that the operator has set is left alone.
  local cordon = cordonKey(worker.pod)
  if not isBeingRemoved(worker.pod) then redis.call('DEL', cordon) end
  if verdict == 'Wait' or verdict == 'Restart' then redis.call('SET', cordon, 'EJECTION_CORDON', 'PX', CORDON_MS, 'NX') end
end
local sincePauseMs = nowMs - (ejection.pausedUntilMs or 0)
if isOut(ejection) or sincePauseMs >= SLOW_START_REPORTS * 1000 then return verdict end
return sincePauseMs < 0 and 'Pause' or 'SlowStart'
