-- Adds a run to the index of its namespace. The garbage collector renews the expiry.

local function addToIndex(index, uid)
  redis.call('HSET', index, uid, '')
  redis.call('EXPIRE', index, RECORD_SECONDS)
end
