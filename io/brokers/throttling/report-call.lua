-- Decides what follows when a call of a queue with `spec.throttle` has ended: whether its error means "too many
-- requests" (a refusal), how long its queue or key pauses, how fast it resumes, and whether the call runs again.
-- Workers of both runtimes call it. `docs/design/queues.md` has the reasons, and `pace.lua` enforces the result.
--
-- ARGV: the key prefix, and a `CallReport` as JSON (`core/queues/traffic/throttle.ts`).
-- Returns the milliseconds that the call waits alone before it returns to its queue, or -1 if it keeps its outcome.
--
-- The state of a queue or key has the fields of `pace.lua`, and these:
-- - error, sinceMs: the latest error that caused a pause, and the beginning of the first pause.
-- - pausedMs, resumeMs: the beginning and the end of the latest pause.
-- - refusals: the number of refusals since `pausedMs`.
-- - backoffs: the number of consecutive pauses after which the API accepted nothing.
-- - measuredCalls, measuredMs: the calls that the API has accepted lately, and the time that they took.
-- - fullSize: the largest batch that was refused.
-- - loneMs, loneCall: the latest refusal that caused no pause.
-- - tasks: by task, `acceptedMs` is when its latest successful call began, and `failingMs` the first refusal after
--   that. `sharedMs` is its latest refusal that was not blamed on the call.
-- A refused call has a record: `atMs` of its latest refusal, and the number of `strikes` that were blamed on it.

--include ../../redis/bounded-writes.lua

local KEEP = -1
-- The first pause if the error has no Retry-After, and the first wait of a single call. Each doubles.
local BACKOFF_MS = 1000
-- A trial call counts as accepted after twice the time of the last refusal, within these bounds.
local MIN_TRIAL_MS, MAX_TRIAL_MS = 250, 30000
-- The pace while no rate has been measured.
local FIRST_INTERVAL_MS, FIRST_GROWTH = 250, 0.02
-- Otherwise the starts resume a little above the measured rate, because a refusal costs less than unused budget. Each
-- earlier measurement loses weight by `DECAY`.
local RESUME_SHARE, GROWTH, DECAY = 1.1, 0.0004, 0.7
-- The pace lasts for this time after a pause, or for this many starts if they take longer.
local PACED_MS, PACED_STARTS = 120000, 100

local prefix, report = ARGV[1], cjson.decode(ARGV[2])
local queue, size, error = report.queue, #report.calls, report.error
local settings = cjson.decode(redis.call('HGET', prefix .. 'THROTTLE_SETTINGS_KEY', queue) or 'false')
if not settings then return KEEP end

local function isRefusal()
  for _, name in ipairs(error.classes) do
    if name == 'TOO_MANY_REQUESTS_CLASS' then return true end
    for _, wanted in ipairs(settings.classes) do if name == wanted then return true end end
  end
  for _, wanted in ipairs(settings.statusCodes) do if error.status == wanted then return true end end
end
if error and not isRefusal() then return KEEP end

local time = redis.call('TIME')
local now = time[1] * 1000 + math.floor(time[2] / 1000)
local beganMs = now - report.elapsedMs
local queueKey, keyQueues = prefix .. 'THROTTLED_KEY' .. queue, prefix .. 'KEY_QUEUES_KEY' .. queue .. '$'
local function read(key) return cjson.decode(redis.call('GET', key) or 'false') end
local function write(key, value, forMs)
  redis.call('SET', key, cjson.encode(value), 'PX', string.format('%d', math.max(forMs, redis.call('PTTL', key))))
end
local function recordKeyOf(call) return queueKey .. '$call$' .. call end

-- Returns the `perKey` key under which the call holds its permit (`round-robin.lua`). False without `perKey`.
local function keyOfCall()
  if not string.find(redis.call('HGET', prefix .. 'RULES_KEY', queue) or '', '^[%d ]*{"key":') then return false end
  local worker, tag = string.match(redis.call('HGET', keyQueues .. 'taken', report.calls[1]) or '', '^%d+\n%d+\n([^\n]*\n[^\n]*)\n(.*)')
  local permit = worker and redis.call('HGET', keyQueues .. 'places$' .. worker, tag)
  -- A call that began before `perKey` was set has no permit, and counts as one without a key.
  return permit and cjson.decode(permit)[1] or ''
end

local key = keyOfCall()
local stateKey = key and queueKey .. '$key$' .. key or queueKey
local stored = read(stateKey)
if not (stored or error) then return KEEP end
allowBoundedWrites(stateKey)
local state = stored or {}
state.tasks = state.tasks or {}
local isPaced = state.nextMs and state.pacedUntilMs > now

local function recordSuccess()
  for _, call in ipairs(report.calls) do redis.call('DEL', recordKeyOf(call)) end
  local task = state.tasks[report.task]
  if task and beganMs > task.acceptedMs then task.acceptedMs = beganMs end
  if task and beganMs >= (task.failingMs or 0) then task.failingMs = nil end
  if isPaced and state.starts == 1 and beganMs > state.pausedMs then
    state.nextMs = math.min(state.nextMs, beganMs + state.intervalMs)
    if key then redis.call('ZADD', keyQueues .. 'later', 'XX', '0', key) end
  end
  if isPaced and size >= state.size then state.size = math.min(state.fullSize, state.size + 1) end
  redis.call('SET', stateKey, cjson.encode(state), 'KEEPTTL')
  return KEEP
end
if not error then return recordSuccess() end

-- A Retry-After that is too short must not cause a busy loop, so a tenth of the backoff is the minimum.
local function waitAfter(backoffs)
  local backoffMs = BACKOFF_MS * 2 ^ math.min(backoffs, 30)
  return math.ceil(math.min(settings.maxPauseMs, error.retryAfterMs and math.max(error.retryAfterMs, backoffMs / 10) or backoffMs))
end

-- The API's budget was used up when the last pause began, and is again now. So the calls between give its rate.
local function measureRate()
  local accepted = state.starts - state.refusals - 1
  state.backoffs = state.starts <= 1 and state.backoffs + 1 or 0
  if accepted <= 0 then return end
  -- A long pause or an idle time says little about the rate, so one refusal can only halve it.
  local spentMs = math.min(now - state.pausedMs, 2 * accepted * state.firstIntervalMs)
  state.measuredCalls, state.measuredMs = state.measuredCalls * DECAY + accepted, state.measuredMs * DECAY + spentMs
end

local function beginPause()
  if isPaced then
    measureRate()
  else
    state.sinceMs, state.backoffs, state.measuredCalls, state.measuredMs, state.fullSize = now, 0, 0, 0, 1
  end
  local isMeasured = state.measuredCalls > 0
  state.intervalMs = isMeasured and math.max(0.1, state.measuredMs / state.measuredCalls / RESUME_SHARE) or FIRST_INTERVAL_MS
  state.firstIntervalMs, state.growth = state.intervalMs, isMeasured and GROWTH or FIRST_GROWTH
  state.trialMs = math.min(MAX_TRIAL_MS, math.max(MIN_TRIAL_MS, 2 * report.elapsedMs))
  state.pausedMs, state.resumeMs, state.starts, state.refusals, state.size = now, now, 0, 0, 1
end

local function pause(isAgain)
  -- Calls that were already running when a pause began can only lengthen it.
  local isNew = not isPaced or state.starts > 0 and beganMs > state.pausedMs
  if isNew then beginPause() else state.refusals = state.refusals + 1 end
  if isNew or error.retryAfterMs then state.resumeMs = math.max(state.resumeMs, now + waitAfter(state.backoffs)) end
  state.left, state.size = 0, math.max(state.size, isAgain and math.ceil(size / 2) or size)
  state.fullSize, state.nextMs = math.max(state.fullSize, size), math.max(state.resumeMs, isNew and 0 or state.nextMs)
  state.pacedUntilMs = state.resumeMs + math.max(PACED_MS, math.ceil(PACED_STARTS * state.intervalMs))
  state.error = string.sub(error.classes[1], 1, MAX_CLASS_CHARACTERS) .. (error.status and ' (HTTP ' .. error.status .. ')' or '')
  -- For the operator. It has no `nextMs`, so the other keys go on.
  if key then
    local summary = {error = state.error, sinceMs = (read(queueKey) or {}).sinceMs or now}
    write(queueKey, summary, state.pacedUntilMs - now)
  end
end

local task = state.tasks[report.task] or {acceptedMs = stored and 0 or now - 1, sharedMs = 0}
state.tasks[report.task] = task
local record
for _, call in ipairs(report.calls) do record = record or read(recordKeyOf(call)) end
task.failingMs = task.failingMs or now

-- A call is blamed if another one has begun and succeeded since its last refusal. It stays blamed if there are no other
-- calls any more, but not if those are refused too.
local isBlamed = record and size == 1 and (task.acceptedMs > record.atMs or record.strikes > 0 and task.sharedMs < record.atMs)
local strikes = (record and record.strikes or 0) + (isBlamed and 1 or 0)
local delayMs = 0
if now - task.failingMs >= settings.giveUpAfterMs then
  -- Without further pauses, because each would end only one call.
  delayMs = KEEP
elseif isBlamed then
  delayMs = math.min(settings.maxPauseMs, math.max(waitAfter(0), BACKOFF_MS * 2 ^ (strikes - 1)))
  -- Calls that were refused once may follow each other. If two of them are refused together, the budget is used up.
  local followsAnother = state.loneCall ~= report.calls[1] and now - (state.loneMs or 0) < 2 * MIN_TRIAL_MS
  if strikes == 1 and followsAnother then pause(false) elseif isPaced then state.refusals = state.refusals + 1 end
  state.loneMs, state.loneCall = now, report.calls[1]
  if strikes >= MAX_LONE_REFUSALS then delayMs = KEEP end
else
  task.sharedMs = now
  pause(record)
  -- The call may be the cause, so another one must be the next trial.
  if record and size == 1 then delayMs = state.resumeMs - now + 2 * state.trialMs end
end
if not report.mayReturn then delayMs = KEEP end

write(stateKey, state, math.max((state.pacedUntilMs or 0) - now, delayMs + PACED_MS))
for _, call in ipairs(report.calls) do
  if delayMs == KEEP then redis.call('DEL', recordKeyOf(call))
  else write(recordKeyOf(call), {atMs = now, strikes = strikes}, delayMs + settings.giveUpAfterMs) end
end
return delayMs
