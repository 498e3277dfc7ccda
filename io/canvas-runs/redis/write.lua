-- Applies a batch of the operator's writes to the store of CanvasRuns, the runs that have no Workflow object. A write
-- adds, changes, ends or removes a run. The batch is applied only if the store still has the revision that the caller
-- expects. A full Redis refuses a script only at its first write, so this script begins with a write that needs memory.
--
-- ARGV: the revision before and after, the time (ms), how many recent names to remember, the oldest time to remember,
-- the connection's `resultKeyPrefix`, then six values for each write: its kind, the name, and the kind's arguments.
-- Returns `Outdated`, or the indexes of the refused writes.
--include keys.lua
--include ../../redis/reserve.lua
--include ../../worker-driven-runs/redis/records.lua
--include ../../worker-driven-runs/redis/remove-from-indexes.lua
local index = string.sub(heads, 1, -#'heads' - 1)

-- Whether workers have sent a step that has neither succeeded nor failed.
local function hasOpenStep(key)
  local function outcomeOf(step) return string.match(redis.call('HGET', key, step) or '', '^%S+') end
  for _, step in ipairs(cjson.decode(redis.call('HGET', key, 'meta') or '{"steps":[]}').steps) do
    local outcome, isSent = outcomeOf(step.step), true
    for _, need in ipairs(step.needs) do isSent = isSent and outcomeOf(need) == 'Succeeded' end
    if isSent and (not outcome or outcome == 'Stopped') then return true end
  end
  return false
end

-- When the operator takes over a run whose workers send each next step, a tombstone replaces the run's record. It tells
-- workers not to send further steps. A worker whose step has not ended may ask long after the run was deleted, so the
-- tombstone of such a run lasts longer. A step that has ended asks again only if it is redelivered.
local function replaceByTombstone(prefix, name, run48)
  local key = recordKey(prefix, run48)
  local hasSteps, seconds = redis.call('HGET', key, 'total') ~= '0', hasOpenStep(key) and RECORD_SECONDS or TOMBSTONE_SECONDS
  removeRecords(prefix, index, {name})
  if not hasSteps then return end
  redis.call('HSET', key, 'owner', 'Operator')
  redis.call('EXPIRE', key, seconds)
end

if (redis.call('GET', revision) or '') ~= ARGV[1] then return 'Outdated' end
-- New runs may use only half of the reserve. The rest is for finishing them.
local fraction = 1
for at = 7, #ARGV, 6 do
  if ARGV[at] == 'Add' then fraction = ADMISSION_SHARE end
end
useReserve(revision, fraction)
redis.call('SET', revision, ARGV[2])
local now, refused = ARGV[3], {}
redis.call('ZREMRANGEBYSCORE', taken, '-inf', '(' .. ARGV[5])
for at = 7, #ARGV, 6 do
  local kind, name, head = ARGV[at], ARGV[at + 1], ARGV[at + 2]
  local isTaken = kind == 'Add' and (redis.call('HEXISTS', heads, name) == 1 or redis.call('ZSCORE', taken, name)
    or redis.call('HEXISTS', index .. 'records', name) == 1)
  local record = kind == 'Adopt' and redis.call('HGET', index .. 'records', name) == run48Of(ARGV[at + 4])
  if record then replaceByTombstone(ARGV[6], name, run48Of(ARGV[at + 4])) end
  if isTaken or (kind == 'Adopt' and not record) or (kind == 'TakeOver' and redis.call('HGET', states, name) ~= ARGV[at + 5]) then
    refused[#refused + 1] = (at - 7) / 6
  elseif kind == 'Add' or kind == 'Adopt' or kind == 'Restore' or kind == 'TakeOver' then
    local spec, uid, canvas = ARGV[at + 3], ARGV[at + 4], kind ~= 'TakeOver' and ARGV[at + 5] or ''
    if kind ~= 'Add' then removeFromIndexes(name) end
    put(heads, name, head)
    put(specs, name, spec)
    if canvas ~= '' then redis.call('HSET', offloaded, uid, canvas) end
    if redis.call('HSET', uids, name, uid) == 1 then growth = growth + redis.call('HSTRLEN', offloaded, uid) end
    redis.call('ZADD', live, now, name)
    redis.call('ZADD', taken, now, name)
  elseif kind == 'Change' then
    put(heads, name, head)
  elseif kind == 'End' then
    local outcome, expiresAt, isPromised = ARGV[at + 3], ARGV[at + 4], ARGV[at + 5] ~= ''
    put(heads, name, head)
    redis.call('ZREM', live, name)
    redis.call('ZADD', outcome == 'Succeeded' and succeeded or failed, now, name)
    redis.call('ZADD', expiry, expiresAt, name)
    if isPromised then redis.call('ZADD', promised, now, name) end
  elseif kind == 'Remove' then
    drop({name})
    redis.call('ZREM', taken, name)
  else
    redis.call('ZREM', requests, name)
  end
end
finish(ARGV[4], ARGV[5])
return refused
