-- Helpers with which `claim.lua` and `end-steps.lua` write the claims of steps into the records of their runs. Include
-- `records.lua` first, and call `updateIndexes` after the last claim.

local doneByIndex, flagged, now = {}, {}, nil

-- Returns the fields of a run's record that decide the claim of a step. `earlier` is an earlier claim of that step.
local function readRun(prefix, uid, step)
  local key = recordKey(prefix, run48Of(uid))
  local index, name, total, done, owner, earlier = unpack(redis.call('HMGET', key, 'index', 'name', 'total', 'done', 'owner', step))
  return {key = key, index = index, name = name, total = total, done = done, owner = owner, earlier = earlier}
end

-- Asks the operator to look at the run.
local function flag(run) flagged[#flagged + 1] = run end

-- Records the first claim of a step, with a single write.
local function recordClaim(run, step, outcome)
  now = now or nowMs()
  local done = (run.done or 0) + (outcome == 'Succeeded' and 1 or 0)
  redis.call('HSET', run.key, step, outcome .. ' ' .. now, 'done', done)
  if outcome == 'Succeeded' then doneByIndex[run.index] = (doneByIndex[run.index] or 0) + 1 end
  if outcome ~= 'Succeeded' or done >= tonumber(run.total) then flag(run) end
end

local function updateIndexes()
  local hasFlagged = {}
  for _, run in ipairs(flagged) do
    redis.call('SADD', run.index .. 'attention', run.name)
    hasFlagged[run.index] = true
  end
  for index in pairs(hasFlagged) do renew(index .. 'attention') end
  for index, count in pairs(doneByIndex) do redis.call('HINCRBY', index .. 'counts', 'done', count) end
end
