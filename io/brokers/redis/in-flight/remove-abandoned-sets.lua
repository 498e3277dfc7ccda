-- Deletes the empty unacked sets (the Redis keys of a worker's unacknowledged messages) of Celery workers that have no
-- lease. A worker that is about to start registers its set again.
--
-- ARGV: the key prefix.
-- Returns the number of sets that it has examined.

local prefix, list = ARGV[1], ARGV[1] .. 'arp:books'
local names = redis.call('HKEYS', list)
for _, name in ipairs(names) do
  local lease = prefix .. 'arp:w:' .. string.match(name, '[^:]*$')
  if redis.call('EXISTS', prefix .. 'unacked:' .. name, lease) == 0 then
    redis.call('HDEL', list, name)
    redis.call('DEL', prefix .. 'unacked_index:' .. name)
  end
end
return #names
