-- Keeps the calls that a pool's release fails, and those of unknown tasks, as far as Redis has memory to spare. Workers
-- of both runtimes call `keep`, and the operator calls `review`. The script judges nothing: the operator says which
-- tasks work and which fail (`docs/design/releases.md`).
--
-- The keys, after the prefix `arp:failing:<pool>`:
-- - `:release`: a `PoolReleaseRecord`, without which no call is kept for its release.
-- - the prefix itself: a hash of *trials*. A trial is one task, from one queue, on one release.
-- - `:pending:<trial>`: a list of the dead letters that wait for the verdict.
--
-- KEYS: none. ARGV: the key prefix, the pool as `<namespace>:<name>`, the name of an operation, and its arguments.

--include ../../redis/reserve.lua

-- What nobody has asked to keep takes at most this share of `maxmemory` and this many bytes, for all pools together.
local MAX_SHARE, MAX_BYTES = 0.05, 32 * 1024 * 1024
-- Nothing is added while Redis uses more than this share.
local MAX_USED_SHARE = 0.75
local MAX_TRIALS, RETENTION_MS = 200, 86400000

local prefix, key = ARGV[1], ARGV[1] .. 'arp:failing:' .. ARGV[2]
local recordKey, sizesKey = key .. ':release', prefix .. 'arp:dead:$sizes'
local pool = cjson.decode(ARGV[3] == 'review' and ARGV[4] or redis.call('GET', recordKey) or '{"otherPods":{},"maxKept":{}}')

local function nameOf(trial) return trial.release .. ':' .. trial.queue .. ':' .. trial.task end
local function pendingKey(trial) return key .. ':pending:' .. nameOf(trial) end
local function deadKey(queue) return prefix .. 'arp:dead:' .. queue end
local function roomIn(queue) return (pool.maxKept[queue] or MAX_DEAD_LETTERS) - redis.call('LLEN', deadKey(queue)) end

local function save(trial)
  redis.call('HSET', key, nameOf(trial), cjson.encode(trial))
  redis.call('PEXPIRE', key, RETENTION_MS)
end

-- The operator shortens long names.
local function isAmong(names, task)
  for _, name in ipairs(names) do
    if name == task or (#name >= MAX_TASK_CHARACTERS and string.sub(task, 1, #name) == name) then return true end
  end
  return false
end

-- `sizesKey` has, by list, the bytes that this script has added to it, and those of the largest letter. Others remove
-- letters without updating that, so the length of the list limits the figure.
local function sizesOf(list)
  local bytes, largest = string.match(redis.call('HGET', sizesKey, list) or '0 0', '(%d+) (%d+)')
  bytes = math.min(bytes, largest * redis.call('LLEN', list))
  return bytes, bytes > 0 and tonumber(largest) or 0
end

local function push(list, letter)
  local bytes, largest = sizesOf(list)
  redis.call('LPUSH', list, letter)
  redis.call('HSET', sizesKey, list, string.format('%d %d', bytes + #letter, math.max(largest, #letter)))
  redis.call('EXPIRE', sizesKey, ORPHANED_SECONDS)
end

local function spareBytes()
  if isRedisFull(key) then return 0 end
  local used, limit = readMemory()
  local spare = limit > 0 and math.min(limit * MAX_SHARE, MAX_BYTES) or MAX_BYTES
  for _, list in ipairs(redis.call('HKEYS', sizesKey)) do
    local bytes = sizesOf(list)
    if bytes == 0 then redis.call('HDEL', sizesKey, list) end
    spare = spare - bytes
  end
  return limit > 0 and math.min(spare, limit * MAX_USED_SHARE - used) or spare
end

local function countNotKept(queue, count)
  if count == 0 then return end
  redis.call('INCRBY', deadKey(queue) .. '$notKept', count)
  redis.call('PEXPIRE', deadKey(queue) .. '$notKept', RETENTION_MS)
end

-- Nil unless the task is failing on the pod's release, or may yet be. A pod that the operator has not seen is of the
-- current release.
local function trialOf(pod, queue, task)
  if not pool.release then return nil end
  local trial = {release = pool.otherPods[pod] or pool.release, queue = queue, task = task}
  local text = redis.call('HGET', key, nameOf(trial))
  trial = text and cjson.decode(text) or trial
  local isOpen = pool.isJudged and trial.release == pool.release and not isAmong(pool.workingTasks, task)
  return (trial.isFailing or isOpen and (text or redis.call('HLEN', key) < MAX_TRIALS)) and trial or nil
end

-- A task that has always failed gets no verdict, so each pending list leaves as many bytes to others as it takes.
local function keepPending(trial, letter, spare)
  local list = pendingKey(trial)
  if sizesOf(list) + 2 * #letter <= spare and redis.call('LLEN', list) < roomIn(trial.queue) then
    push(list, letter)
    redis.call('PEXPIRE', list, RETENTION_MS)
  else
    trial.notKept = (trial.notKept or 0) + 1
  end
  save(trial)
end

local operations = {}

-- Takes the dead letter of a failed call, unless that is an ordinary failure. Arguments: the pod's UID, the queue, the
-- task, 1 if the worker does not know the task, and the letter. Returns 1 or 0.
function operations.keep()
  local queue, isUnknown, letter = ARGV[5], ARGV[7] == '1', ARGV[8]
  local trial = trialOf(ARGV[4], queue, ARGV[6])
  if not (trial or isUnknown) then return 0 end
  if trial then letter = '{"release":' .. cjson.encode(trial.release) .. ',' .. string.sub(letter, 2) end
  local askedFor = tonumber(redis.call('HGET', prefix .. 'RULES_KEY' .. ':failed', queue))
  if askedFor then
    -- With `keepFailed` the letter is kept anyway. It only gets the name of its release here.
    if isRedisFull(key) then return 0 end
    if redis.call('LPUSH', deadKey(queue), letter) > askedFor then redis.call('RPOP', deadKey(queue)) end
    return 1
  end
  local spare = spareBytes()
  allowBoundedWrites(key)
  if not (isUnknown or trial.isFailing) then
    keepPending(trial, letter, spare)
  elseif #letter <= spare and roomIn(queue) > 0 then
    push(deadKey(queue), letter)
  else
    countNotKept(queue, 1)
  end
  return 1
end

local function applyVerdict(trial)
  local list = pendingKey(trial)
  -- If status has no room for further tasks, each that has not worked counts as failing.
  local isFailing = pool.namesOnlySome or isAmong(pool.failingTasks, trial.task)
  if isFailing == (trial.isFailing or false) then return end
  for _ = 1, isFailing and math.min(roomIn(trial.queue), redis.call('LLEN', list)) or 0 do
    push(deadKey(trial.queue), redis.call('LINDEX', list, -1))
    redis.call('RPOP', list)
  end
  countNotKept(trial.queue, (trial.notKept or 0) + redis.call('LLEN', list))
  redis.call('DEL', list)
  trial.isFailing, trial.notKept = isFailing, nil
  save(trial)
end

-- Stores a `PoolReleaseRecord`, and applies it to the trials.
function operations.review()
  allowBoundedWrites(key)
  -- Format 10 has its record among the trials.
  redis.call('HDEL', key, 'pool')
  local fields = redis.call('HGETALL', key)
  if not pool.isJudged and #fields == 0 then return redis.call('DEL', recordKey) end
  redis.call('SET', recordKey, ARGV[4], 'PX', RETENTION_MS)
  redis.call('PEXPIRE', key, RETENTION_MS)
  for i = 1, #fields, 2 do
    local trial = cjson.decode(fields[i + 1])
    local isCurrent = trial.release == pool.release
    if isCurrent and not isAmong(pool.workingTasks, trial.task) then
      applyVerdict(trial)
    elseif isCurrent or not isAmong(pool.running, trial.release) then
      redis.call('DEL', pendingKey(trial))
      redis.call('HDEL', key, fields[i])
    end
  end
  return 1
end

return operations[ARGV[3]]()
