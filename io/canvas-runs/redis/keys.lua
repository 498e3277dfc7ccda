-- Included by every script of the CanvasRun store: names the Redis keys of one connection's runs, in the order of
-- `keyNames`, and defines the helpers that write and delete runs while tracking their total size.
-- A live legacy small run of 0.4.0 is listed in `small` instead of `live`. Its head begins with `legacyHeadPrefix`, and it has
-- a field in `states`.
local revision, heads, specs, uids, live, succeeded, failed, expiry, taken, asked, apart, bytes,
  small, states, _, _, owed = unpack(KEYS)
local grown = 0
local function put(hash, name, text)
  grown = grown + #text - redis.call('HSTRLEN', hash, name)
  redis.call('HSET', hash, name, text)
end
local function unshelve(name)
  for _, order in ipairs({live, succeeded, failed, expiry, small, owed}) do redis.call('ZREM', order, name) end
  redis.call('HDEL', states, name)
end
-- Trims the recently used names to the last `most` since `oldestMs`, updates the total size, and removes the store's
-- expiry.
local function finish(most, oldestMs)
  redis.call('ZREMRANGEBYSCORE', taken, '-inf', '(' .. oldestMs)
  redis.call('ZREMRANGEBYRANK', taken, 0, -tonumber(most) - 1)
  redis.call('INCRBY', bytes, grown)
  if redis.call('TTL', bytes) > 0 then
    for _, key in ipairs(KEYS) do redis.call('PERSIST', key) end
  end
end
-- Deletes runs, and returns their UIDs. One command can take only a few thousand names.
local function drop(names)
  local found = redis.call('HMGET', uids, unpack(names))
  local hasApart = redis.call('EXISTS', apart) == 1
  for at, name in ipairs(names) do
    if hasApart then grown = grown - redis.call('HSTRLEN', apart, found[at] or '') end
    grown = grown - redis.call('HSTRLEN', heads, name) - redis.call('HSTRLEN', specs, name)
  end
  for _, hash in ipairs({heads, specs, uids, states}) do redis.call('HDEL', hash, unpack(names)) end
  for _, order in ipairs({live, succeeded, failed, expiry, small, owed}) do redis.call('ZREM', order, unpack(names)) end
  return found
end
