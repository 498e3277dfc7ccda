/** The ends of the store's keys, in the order in which each script gets them. They must never change. */
export const keyNames = [
  'revision',
  'heads',
  'specs',
  'uids',
  'Live',
  'Succeeded',
  'Failed',
  'expiry',
  'taken',
  'asked',
  'apart',
  'bytes',
] as const;

const shared = `
local revision, heads, specs, uids, live, succeeded, failed, expiry, taken, asked, apart, bytes = unpack(KEYS)
local grown = 0
local function put(hash, name, text)
  grown = grown + #text - redis.call('HSTRLEN', hash, name)
  redis.call('HSET', hash, name, text)
end
local function unshelve(name)
  for _, order in ipairs({live, succeeded, failed, expiry}) do redis.call('ZREM', order, name) end
end
local function drop(name)
  grown = grown - redis.call('HSTRLEN', apart, redis.call('HGET', uids, name) or '')
  grown = grown - redis.call('HSTRLEN', heads, name) - redis.call('HSTRLEN', specs, name)
  for _, hash in ipairs({heads, specs, uids}) do redis.call('HDEL', hash, name) end
  unshelve(name)
end
`;

/**
 * Makes the writes of a change. A full Redis refuses a script only at its first write, which therefore is one that needs
 * memory. ARGV: the revision before and after, the time (ms), how many names are remembered, the oldest time at which one
 * is, then six values for each write: its kind, the name, and what the kind needs. Returns `Outdated`, or the indexes of
 * the refused writes.
 */
export const writeScript = `${shared}
if (redis.call('GET', revision) or '') ~= ARGV[1] then return 'Outdated' end
redis.call('SET', revision, ARGV[2])
local now, refused = ARGV[3], {}
redis.call('ZREMRANGEBYSCORE', taken, '-inf', '(' .. ARGV[5])
for at = 6, #ARGV, 6 do
  local kind, name = ARGV[at], ARGV[at + 1]
  if kind == 'Add' and (redis.call('HEXISTS', heads, name) == 1 or redis.call('ZSCORE', taken, name)) then
    refused[#refused + 1] = at / 6 - 1
  elseif kind == 'Add' or kind == 'Restore' then
    if kind == 'Restore' then unshelve(name) end
    put(heads, name, ARGV[at + 2])
    put(specs, name, ARGV[at + 3])
    if ARGV[at + 5] ~= '' then redis.call('HSET', apart, ARGV[at + 4], ARGV[at + 5]) end
    if redis.call('HSET', uids, name, ARGV[at + 4]) == 1 then
      grown = grown + redis.call('HSTRLEN', apart, ARGV[at + 4])
    end
    redis.call('ZADD', live, now, name)
    redis.call('ZADD', taken, now, name)
  elseif kind == 'Change' then
    put(heads, name, ARGV[at + 2])
  elseif kind == 'End' then
    put(heads, name, ARGV[at + 2])
    redis.call('ZREM', live, name)
    redis.call('ZADD', ARGV[at + 3] == 'Succeeded' and succeeded or failed, now, name)
    redis.call('ZADD', expiry, ARGV[at + 4], name)
  elseif kind == 'Remove' then
    drop(name)
    redis.call('ZREM', taken, name)
  else
    redis.call('ZREM', asked, name)
  end
end
redis.call('ZREMRANGEBYRANK', taken, 0, -tonumber(ARGV[4]) - 1)
redis.call('INCRBY', bytes, grown)
if redis.call('TTL', bytes) > 0 then
  for _, key in ipairs(KEYS) do redis.call('PERSIST', key) end
end
return refused
`;

/**
 * Drops ended runs. The keys of their runs stay for a minute, in case the engine still has something to send for them. A
 * store without live runs expires unless an operator looks after it, because its namespace may be gone. ARGV: the time
 * (ms), the most succeeded runs, the most failed ones, the most bytes, the most to drop, seconds that an idle store
 * stays, then the keys of a run, each with * for its UID. Returns how many were dropped.
 */
export const trimScript = `${shared}
local left = tonumber(ARGV[5])
local function dropAll(names)
  for _, name in ipairs(names) do
    local uid = redis.call('HGET', uids, name) or ''
    drop(name)
    for at = 7, #ARGV do
      local before, after = string.match(ARGV[at], '^(.*)%*(.-)$')
      redis.call('EXPIRE', before .. uid .. after, 60)
    end
  end
  left = left - #names
end
local function dropOldest(order, count)
  count = math.min(count, left)
  if count > 0 then dropAll(redis.call('ZRANGE', order, 0, count - 1)) end
end
dropAll(redis.call('ZRANGEBYSCORE', expiry, '-inf', ARGV[1], 'LIMIT', 0, left))
dropOldest(succeeded, redis.call('ZCARD', succeeded) - tonumber(ARGV[2]))
dropOldest(failed, redis.call('ZCARD', failed) - tonumber(ARGV[3]))
local room = tonumber(ARGV[4]) - tonumber(redis.call('GET', bytes) or '0')
for _, order in ipairs({succeeded, failed}) do
  while grown > room and left > 0 and redis.call('EXISTS', order) == 1 do dropOldest(order, 1) end
end
if grown ~= 0 then redis.call('INCRBY', bytes, grown) end
local ttl = redis.call('TTL', bytes)
if ttl ~= -2 and ttl < ARGV[6] / 2 and redis.call('EXISTS', live, apart) == 0 then
  for _, key in ipairs(KEYS) do redis.call('EXPIRE', key, ARGV[6]) end
end
return ARGV[5] - left
`;

/** Notes a request if the run exists. Requests are answered in the order in which they came. ARGV: name, request. */
export const askScript = `${shared}
if redis.call('HEXISTS', heads, ARGV[1]) == 0 then return 0 end
local last = redis.call('ZRANGE', asked, -1, -1, 'WITHSCORES')[2] or 0
redis.call('ZADD', asked, last + 1, ARGV[2] .. ' ' .. ARGV[1])
return 1
`;

/**
 * Returns the head and the spec of runs, as many as fit but at least one. A missing text is empty. ARGV: the most bytes,
 * then names.
 */
export const readScript = `${shared}
local texts, size = {}, 0
for at = 2, #ARGV do
  size = size + redis.call('HSTRLEN', heads, ARGV[at]) + redis.call('HSTRLEN', specs, ARGV[at])
  if at > 2 and size > tonumber(ARGV[1]) then break end
  texts[#texts + 1] = redis.call('HGET', heads, ARGV[at]) or ''
  texts[#texts + 1] = redis.call('HGET', specs, ARGV[at]) or ''
end
return texts
`;
