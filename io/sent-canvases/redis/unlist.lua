-- Takes a run out of the indexes of live runs. Returns the TaskQueue that owes it a Workflow, or false.
local function unlist(key, index, name)
  redis.call('SREM', index .. 'attention', name)
  if redis.call('ZREM', index .. 'driven', name) == 0 then return false end
  local total, done, owed, backlog = unpack(redis.call('HMGET', key, 'total', 'done', 'owed', 'backlog'))
  local counts = {bytes = redis.call('HSTRLEN', key, 'message'), total = tonumber(total or 0), done = tonumber(done or 0)}
  for field, count in pairs(counts) do
    if count > 0 then redis.call('HINCRBY', index .. 'counts', field, -count) end
  end
  if owed then redis.call('ZREM', index .. 'owed:' .. owed, name) end
  if backlog then redis.call('ZREM', index .. 'backlog', backlog) end
  return owed
end

-- Deletes a record, live or finished. Returns its key, or nil if there is none of this name.
local function removeRecord(prefix, index, name)
  local run48 = redis.call('HGET', index .. 'records', name)
  if not run48 then return nil end
  local key = recordKey(prefix, run48)
  if redis.call('ZREM', index .. 'finished', name) == 0 then unlist(key, index, name) end
  redis.call('ZREM', index .. 'owed', name)
  redis.call('HDEL', index .. 'records', name)
  redis.call('DEL', key)
  return key
end
