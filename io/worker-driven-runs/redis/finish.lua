-- Marks worker-driven runs (small canvases whose workers send each next step) as finished, once the operator has seen
-- all their steps succeed. It deletes the results that were stored only in case of a retry or a takeover
-- (`surplusIds`), and trims the oldest finished records. It implements `finish` in `record-store.ts`.
--
-- ARGV: the connection's `resultKeyPrefix`; the key prefix of the indexes; the key prefix of results; how many finished
-- runs to keep; how many recent names to remember; and the `FinishedRun`s as JSON.
-- Returns the names of the runs that had not been marked as finished before.
--include records.lua
--include remove-from-indexes.lua
--include ../../redis/reserve.lua

local prefix, index, results, maxFinished, maxNames = unpack(ARGV, 1, 5)
local isFull = isRedisFull(index)
local now, names, byName, ready, finished, entries = nowMs(), {}, {}, {}, {}, {}
for at, run in ipairs(cjson.decode(ARGV[6])) do names[at], byName[run.name] = run.name, run end
for _, run in ipairs(recordsNamed(prefix, index, names)) do
  local exists, pin = unpack(redis.call('HMGET', run.key, 'name', 'pin'))
  -- A takeover that has begun needs the results.
  if exists and not pin then
    for _, id in ipairs(byName[run.name].surplusIds) do redis.call('DEL', results .. id) end
    ready[#ready + 1] = run
  end
end
-- A full Redis refuses a script only at its first write, and this one begins by deleting.
for at, run in ipairs(unlist(index, ready)) do
  if run.owed then redis.call('ZADD', index .. 'owed', now, run.name) end
  redis.call('HSET', run.key, 'owner', 'Finished')
  redis.call('PEXPIRE', run.key, byName[run.name].ttlMs)
  finished[at], entries[2 * at - 1], entries[2 * at] = run.name, now, run.name
end
if #finished > 0 then
  redis.call('ZADD', index .. 'finished', unpack(entries))
  redis.call('ZADD', index .. 'taken', unpack(entries))
  redis.call('ZREMRANGEBYRANK', index .. 'taken', 0, -tonumber(maxNames) - 1)
  if redis.call('EXISTS', index .. 'bytes') == 0 then renew(index .. 'taken') end
end

-- Delete the oldest records beyond the limit, and the expired ones that follow them.
local surplus, dropped = redis.call('ZCARD', index .. 'finished') - tonumber(maxFinished), {}
for at, name in ipairs(redis.call('ZRANGE', index .. 'finished', 0, math.min(math.max(surplus, 0) + 100, 2000))) do
  if at > surplus and redis.call('EXISTS', recordKey(prefix, redis.call('HGET', index .. 'records', name) or '')) == 1 then break end
  dropped[at] = name
end
removeRecords(prefix, index, dropped)
-- If Redis is full, delete the other finished records too, unless they were promised a Workflow. A tombstone still
-- stops a redelivered step.
if isFull then
  local early = {}
  for _, name in ipairs(redis.call('ZRANGE', index .. 'finished', -2000, -1)) do
    if not redis.call('ZSCORE', index .. 'owed', name) then early[#early + 1] = name end
  end
  for _, run in ipairs(removeRecords(prefix, index, early)) do
    redis.call('HSET', run.key, 'owner', 'Finished')
    redis.call('EXPIRE', run.key, TOMBSTONE_SECONDS)
  end
end
renew(index .. 'finished')
renew(index .. 'records')
return finished
