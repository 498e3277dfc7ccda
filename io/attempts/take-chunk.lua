-- Moves the oldest batches of attempt events (workers' reports of task starts and ends) to the list `taken`, where they
-- form a chunk for the operator's aggregator. If an unfinished chunk is still there, it returns that one instead. It
-- leaves a sentinel as the oldest element of the event list, whose absence shows that workers have dropped batches.
--
-- KEYS: the event list, its size in bytes, `taken`, the reader's hash.
-- ARGV: a new token.
-- Returns the reader's fields `token`, `sealed` (1 if the sentinel was found), `left` (the number of remaining batches)
-- and `progress`, and the batches of the chunk.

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
