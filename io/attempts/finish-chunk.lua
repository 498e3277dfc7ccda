-- Workers report each start and end of a task, and the operator aggregates these events one chunk at a time
-- (`take-chunk.lua`). This script stores the aggregates of a chunk and deletes the chunk atomically, so that no event
-- is counted twice. It does nothing if another reader has already finished the chunk.
--
-- KEYS: `taken`, the list with the chunk; and the hash with the state of the reader.
-- ARGV: the chunk's token from `take-chunk.lua`, the reader's new `RecordProgress` as JSON, then the Redis commands
-- that store the aggregates, each preceded by its length. `RING` is a pseudo-command that adds to a ring buffer: see
-- `ringWrite` in `attempt-event-reader.ts`.
-- Returns 1, or 0 if another reader was first.

-- The memory that Redis needs for a sorted set entry in addition to its text.
local ENTRY_OVERHEAD_BYTES = 100

local taken, reader = unpack(KEYS)
if redis.call('HGET', reader, 'token') ~= ARGV[1] then return 0 end
redis.call('HSET', reader, 'progress', ARGV[2])
redis.call('HDEL', reader, 'token')
redis.call('DEL', taken)
local function addToRing(ring, sizes, name, maxBytes, oldestMs, atMs, text)
  local bytes = redis.call('EXISTS', ring) * (redis.call('HGET', sizes, name) or 0)
  if text then bytes = bytes + redis.call('ZADD', ring, atMs, text) * (#text + ENTRY_OVERHEAD_BYTES) end
  while true do
    local first = redis.call('ZRANGE', ring, 0, 0, 'WITHSCORES')
    if not first[1] or (bytes <= tonumber(maxBytes) and tonumber(first[2]) >= tonumber(oldestMs)) then break end
    redis.call('ZREMRANGEBYRANK', ring, 0, 0)
    redis.call('HSET', sizes, name .. ':cut', first[2])
    bytes = bytes - #first[1] - ENTRY_OVERHEAD_BYTES
  end
  redis.call('HSET', sizes, name, bytes)
end
local at = 3
while at <= #ARGV do
  local last = at + ARGV[at]
  if ARGV[at + 1] == 'RING' then addToRing(unpack(ARGV, at + 2, last)) else redis.call(unpack(ARGV, at + 1, last)) end
  at = last + 1
end
return 1
