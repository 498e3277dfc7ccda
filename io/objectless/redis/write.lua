-- Makes the writes of a change. A full Redis refuses a script only at its first write, which therefore is one that needs
-- memory. ARGV: the revision before and after, the time (ms), how many names are remembered, the oldest time at which one
-- is, then six values for each write: its kind, the name, and what the kind needs. Returns `Outdated`, or the indexes of
-- the refused writes.
--include keys.lua
if (redis.call('GET', revision) or '') ~= ARGV[1] then return 'Outdated' end
redis.call('SET', revision, ARGV[2])
local now, refused = ARGV[3], {}
redis.call('ZREMRANGEBYSCORE', taken, '-inf', '(' .. ARGV[5])
for at = 6, #ARGV, 6 do
  local kind, name, head = ARGV[at], ARGV[at + 1], ARGV[at + 2]
  local isTaken = kind == 'Add' and (redis.call('HEXISTS', heads, name) == 1 or redis.call('ZSCORE', taken, name))
  if isTaken or (kind == 'TakeOver' and redis.call('HGET', states, name) ~= ARGV[at + 5]) then
    refused[#refused + 1] = at / 6 - 1
  elseif kind == 'Add' or kind == 'Restore' or kind == 'TakeOver' then
    local spec, uid, canvas = ARGV[at + 3], ARGV[at + 4], kind == 'Add' and ARGV[at + 5] or ''
    if kind ~= 'Add' then unshelve(name) end
    put(heads, name, head)
    put(specs, name, spec)
    if canvas ~= '' then redis.call('HSET', apart, uid, canvas) end
    if redis.call('HSET', uids, name, uid) == 1 then grown = grown + redis.call('HSTRLEN', apart, uid) end
    redis.call('ZADD', live, now, name)
    redis.call('ZADD', taken, now, name)
  elseif kind == 'Change' then
    put(heads, name, head)
  elseif kind == 'End' then
    local shelf, expiresAt, isOwed = ARGV[at + 3], ARGV[at + 4], ARGV[at + 5] ~= ''
    put(heads, name, head)
    redis.call('ZREM', live, name)
    redis.call('ZADD', shelf == 'Succeeded' and succeeded or failed, now, name)
    redis.call('ZADD', expiry, expiresAt, name)
    if isOwed then redis.call('ZADD', owed, now, name) end
  elseif kind == 'Remove' then
    drop({name})
    redis.call('ZREM', taken, name)
  else
    redis.call('ZREM', asked, name)
  end
end
finish(ARGV[4], ARGV[5])
return refused
