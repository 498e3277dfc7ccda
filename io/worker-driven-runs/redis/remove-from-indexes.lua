-- Helpers that other scripts include to remove worker-driven runs (small canvases whose workers send each next step)
-- from their indexes and counts, and to delete their records. `records.lua` describes the keys.
--
-- Calls a command with a key and all values, unless there are none.
local function callWithAll(command, key, values)
  return #values > 0 and redis.call(command, key, unpack(values)) or {}
end

-- Returns `{name, key}` for each of these names that has a record.
local function recordsNamed(prefix, index, names)
  local runs = {}
  for at, run48 in ipairs(callWithAll('HMGET', index .. 'records', names)) do
    if run48 then runs[#runs + 1] = {name = names[at], key = recordKey(prefix, run48)} end
  end
  return runs
end

-- Removes runs from the indexes of live runs. Returns those that were live, with the TaskQueue that promised them a
-- Workflow in `owed`.
local function unlist(index, runs)
  local live, names, counts = {}, {}, {bytes = 0, total = 0, done = 0}
  for at, run in ipairs(runs) do
    names[at] = run.name
    if redis.call('ZREM', index .. 'driven', run.name) == 1 then
      local total, done, promised, backlog = unpack(redis.call('HMGET', run.key, 'total', 'done', 'owed', 'backlog'))
      counts.bytes = counts.bytes + redis.call('HSTRLEN', run.key, 'message')
      counts.total, counts.done = counts.total + (total or 0), counts.done + (done or 0)
      if promised then redis.call('ZREM', index .. 'owed:' .. promised, run.name) end
      if backlog then redis.call('ZREM', index .. 'backlog', backlog) end
      live[#live + 1], run.owed = run, promised
    end
  end
  callWithAll('SREM', index .. 'attention', names)
  for field, count in pairs(counts) do
    if count > 0 then redis.call('HINCRBY', index .. 'counts', field, -count) end
  end
  return live
end

-- Deletes records, live or finished. Returns them as `recordsNamed` does.
local function removeRecords(prefix, index, names)
  local runs, found, keys = recordsNamed(prefix, index, names), {}, {}
  if callWithAll('ZREM', index .. 'finished', names) ~= #names then unlist(index, runs) end
  for at, run in ipairs(runs) do found[at], keys[at] = run.name, run.key end
  callWithAll('ZREM', index .. 'owed', found)
  callWithAll('HDEL', index .. 'records', found)
  if #keys > 0 then redis.call('DEL', unpack(keys)) end
  return runs
end
