-- Ends succeeded steps of worker-driven runs (small canvases whose workers send each next step) in one round trip. For
-- each step it records the claim, sends the next messages and stores the results. If it declines a step, no message is
-- sent and no result is stored. Python and TypeScript workers call it on the broker's database, for the steps that
-- `core/runs/worker-driven/one-trip-step.ts` allows.
--
-- It handles only the first claim of a step in a run that the workers still drive, and declines any other. After
-- `Declined`, an error or a lost reply, the caller claims with `claim.lua` and continues as for any other step. If this
-- script has ended the step, that claim finds the result and is not granted. So nothing is sent twice, unless the run
-- has finished and lost its record in between: the claim then says `Unrecorded`.
--
-- KEYS: optional. The worker's in-flight record and its index.
-- ARGV: a JSON object, and then for each step the texts of its messages and of its results, in that order.
-- - prefix: the connection's `resultKeyPrefix`.
-- - brokerDb, resultsDb: the two databases.
-- - steps[].uid, .index: the UID of the run, and the index of the step.
-- - steps[].messages: `[{list, wakeList}]`. `wakeList` is optional.
-- - steps[].results: `[{key, ttl, isSilent}]`. A `ttl` of 0 seconds means forever. With the optional `isSilent` the
--   result is not published. One result must be uncompressed JSON under the engine's own task id.
-- - steps[].tag: optional. The message to acknowledge.
-- Returns `Ended` or `Declined` for each step.
--include records.lua
--include record-claim.lua
--include ../../brokers/redis/wake-worker.lua
--include ../../results/redis/stored-status.lua
--include ../../redis/reserve.lua

local request = cjson.decode(ARGV[1])
local brokerDb, resultsDb, selectedDb = request.brokerDb, request.resultsDb, request.brokerDb
local replies, wakeLists, tags = {}, {}, {}

local function selectDb(db)
  if db ~= selectedDb then redis.call('SELECT', db) end
  selectedDb = db
end

-- A state such as STARTED may be overwritten. What to do about any other value is left to the caller.
local function isWritable(key)
  if redis.call('EXISTS', key) == 0 then return true end
  local status = storedStatus(key)
  return status and status ~= 'SUCCESS' and status ~= 'FAILURE' and status ~= 'REVOKED'
end

-- Returns whether the step has ended. Its texts follow `ARGV[at]`. Redis does not roll back a script, so a write adds
-- the command that reverts it to `undo`. An overwritten state is not restored, since the caller stores the result next.
local function endStep(step, at, undo)
  local field, resultsAt = string.format('%d', step.index), at + #step.messages
  selectDb(resultsDb)
  local run = readRun(request.prefix, step.uid, field)
  if not run.index or run.owner or run.earlier then return false end
  for i, result in ipairs(step.results) do
    local key, text = result.key, ARGV[resultsAt + i]
    if not isWritable(key) then return false end
    if result.ttl == 0 then redis.call('SET', key, text) else redis.call('SETEX', key, result.ttl, text) end
    undo[#undo + 1] = {resultsDb, 'DEL', key}
  end
  for i, message in ipairs(step.messages) do
    selectDb(brokerDb)
    redis.call('LPUSH', message.list, ARGV[at + i])
    undo[#undo + 1] = {brokerDb, 'LTRIM', message.list, 1, -1}
  end
  selectDb(resultsDb)
  -- The claim needs no undo, because `claim.lua` grants it again while no result is stored.
  recordClaim(run, field, 'Succeeded')
  -- Publishing cannot be undone, so it comes last.
  for i, result in ipairs(step.results) do
    if not result.isSilent then redis.call('PUBLISH', result.key, ARGV[resultsAt + i]) end
  end
  return true
end

local hasMemory, at = useReserve(recordKey(request.prefix, '')), 1
for i, step in ipairs(request.steps) do
  local undo = {}
  -- An error only declines the step. The caller's separate calls meet it again, and report it.
  local isEnded = hasMemory and select(2, pcall(endStep, step, at, undo)) == true
  replies[i] = isEnded and 'Ended' or 'Declined'
  at = at + #step.messages + #step.results
  if isEnded then
    tags[#tags + 1] = step.tag
    for _, message in ipairs(step.messages) do
      if message.wakeList then wakeLists[message.wakeList] = true end
    end
  else
    for _, command in ipairs(undo) do
      selectDb(command[1])
      redis.call(unpack(command, 2))
    end
  end
end
selectDb(resultsDb)
updateIndexes()
selectDb(brokerDb)
for wakeList in pairs(wakeLists) do wakeWorker(wakeList) end
-- Lua can pass only a few thousand arguments in one call.
for from = 1, #tags, 1000 do
  redis.call('ZREM', KEYS[2], unpack(tags, from, math.min(from + 999, #tags)))
  redis.call('HDEL', KEYS[1], unpack(tags, from, math.min(from + 999, #tags)))
end
return replies
