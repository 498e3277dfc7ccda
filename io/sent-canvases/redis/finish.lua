-- Marks runs as finished, and drops the oldest finished ones: `finish` in `record-store.ts`.
-- ARGV: the connection's `resultKeyPrefix`; the beginning of the indexes; the beginning of the keys of results; how many
-- finished runs are kept; how many names are remembered; and the `FinishedRun`s as JSON. Returns the names of those that were live.
--include records.lua
--include unlist.lua

local prefix, index, results, maxFinished, maxNames = unpack(ARGV, 1, 5)
local now, finished = nowMs(), {}
for _, run in ipairs(cjson.decode(ARGV[6])) do
  local run48 = redis.call('HGET', index .. 'records', run.name)
  local key = run48 and recordKey(prefix, run48)
  -- A takeover that has begun needs the results.
  if key and redis.call('EXISTS', key) == 1 and redis.call('HEXISTS', key, 'pin') == 0 then
    -- A full Redis refuses a script only at its first write, and deleting is allowed.
    for _, id in ipairs(run.surplusIds) do redis.call('DEL', results .. id) end
    if redis.call('ZSCORE', index .. 'driven', run.name) then
      if unlist(key, index, run.name) then redis.call('ZADD', index .. 'owed', now, run.name) end
      redis.call('HSET', key, 'owner', 'Finished')
      redis.call('PEXPIRE', key, run.ttlMs)
      redis.call('ZADD', index .. 'finished', now, run.name)
      redis.call('ZADD', index .. 'taken', now, run.name)
      finished[#finished + 1] = run.name
    end
  end
end
if #finished > 0 then
  redis.call('ZREMRANGEBYRANK', index .. 'taken', 0, -tonumber(maxNames) - 1)
  if redis.call('EXISTS', index .. 'bytes') == 0 then renew(index .. 'taken') end
end

-- Beyond the bound the oldest go, and so do those behind them that have expired.
local surplus = redis.call('ZCARD', index .. 'finished') - tonumber(maxFinished)
for at, name in ipairs(redis.call('ZRANGE', index .. 'finished', 0, math.min(math.max(surplus, 0) + 100, 2000))) do
  if at > surplus and redis.call('EXISTS', recordKey(prefix, redis.call('HGET', index .. 'records', name) or '')) == 1 then break end
  if not removeRecord(prefix, index, name) then redis.call('ZREM', index .. 'finished', name) end
end
renew(index .. 'finished')
renew(index .. 'records')
return finished
