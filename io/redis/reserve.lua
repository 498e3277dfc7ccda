-- Lets a script use the reserve: some memory above `maxmemory` that is only for work in progress. Without it, a Redis
-- that is one byte over its limit could store no result, so no message could be acknowledged and the backlog that fills
-- it would never drain.
-- Call these functions before the first write of a script. `key` is as in `bounded-writes.lua`.
--include bounded-writes.lua

local function isRedisFull(key)
  local reply = redis.pcall('SET', key .. ':arp-probe', '', 'XX')
  if type(reply) ~= 'table' or not reply.err then return false end
  for wording in string.gmatch('FULL_REDIS_PATTERN', '[^|]+') do
    if string.find(reply.err, wording, 1, true) then return true end
  end
  return false
end

-- Returns the bytes in use, and the limit or 0. Client buffers do not count, or the connections of new pods could use up
-- the reserve.
local function readMemory()
  local info = redis.pcall('INFO', 'memory')
  local function bytes(field) return type(info) == 'string' and tonumber(string.match(info, '\n' .. field .. ':(%d+)')) or 0 end
  return bytes('used_memory') - bytes('mem_not_counted_for_evict') - bytes('mem_clients_normal'), bytes('maxmemory')
end

-- Returns false if Redis is full and has used this fraction of the reserve (default: all). Redis then refuses
-- the script as usual. A server that does not reveal its limit to scripts has no reserve.
local function useReserve(key, fraction)
  if not isRedisFull(key) then return true end
  requireMemory(key)
  local used, limit = readMemory()
  if limit == 0 or used > limit + math.min(limit / 10, 64 * 1024 * 1024) * (fraction or 1) then return false end
  allowBoundedWrites(key)
  return true
end
