-- Adds a run to the index of its namespace, a hash in which the garbage collector finds the runs to clean up. The
-- garbage collector also renews the expiry of the index.

local function addToIndex(index, uid)
  redis.call('HSET', index, uid, '')
  redis.call('EXPIRE', index, RECORD_SECONDS)
end
