-- Workers report each start and end of a task by appending batches of events to a Redis list. This script moves the
-- oldest batches to the list `taken`, where they form a chunk for the operator to aggregate. If an unfinished chunk is
-- still there, the script returns that one instead.
--
-- Workers drop the oldest batches when the event list is full. To detect that, the script leaves a sentinel as the
-- oldest element. If the next call does not find the sentinel, batches were dropped.
--
-- KEYS: the event list, its size in bytes, `taken`, the hash with the state of the reader.
-- ARGV: a new token, which identifies the chunk to `finish-chunk.lua`.
-- Returns four fields of the reader's hash, and the batches of the chunk. The fields are `token`, `sealed` (1 if the
-- sentinel was found), `left` (the number of remaining batches) and `progress` (as `finish-chunk.lua` stored it).

-- Aggregating a chunk of this size keeps the operator busy for a few milliseconds.
local CHUNK_BYTES = 256 * 1024

local eventList, bytesKey, taken, reader = unpack(KEYS)
if redis.call('HEXISTS', reader, 'token') == 0 then
  redis.call('HSET', reader, 'token', ARGV[1])
  local hasSentinel, bytes = false, 0
  while bytes < CHUNK_BYTES do
    local batch = redis.call('RPOP', eventList)
    if not batch then break end
    bytes = bytes + #batch
    if batch == 'SENTINEL_BATCH' then hasSentinel = true else redis.call('RPUSH', taken, batch) end
  end
  local remaining = redis.call('RPUSH', eventList, 'SENTINEL_BATCH') - 1
  if remaining == 0 then redis.call('SET', bytesKey, SENTINEL_BYTES) else redis.call('DECRBY', bytesKey, bytes - SENTINEL_BYTES) end
  redis.call('HSET', reader, 'sealed', hasSentinel and 1 or 0, 'left', remaining)
  for _, key in ipairs(KEYS) do redis.call('PEXPIRE', key, ATTEMPT_RETENTION_MS) end
end
return {redis.call('HMGET', reader, 'token', 'sealed', 'left', 'progress'), redis.call('LRANGE', taken, 0, -1)}
