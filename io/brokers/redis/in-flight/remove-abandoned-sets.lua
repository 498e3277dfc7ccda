-- Deletes the empty unacked sets (the Redis keys of a worker's unacknowledged messages) of Celery workers that have no
-- lease. A worker that is about to start registers its set again.
--
-- ARGV: the key prefix, then the names of the sets to examine.

local prefix, list = ARGV[1], ARGV[1] .. 'arp:books'
for _, name in ipairs({unpack(ARGV, 2)}) do
  local lease = prefix .. 'arp:w:' .. string.match(name, '[^:]*$')
  if redis.call('EXISTS', prefix .. 'unacked:' .. name, lease) == 0 then
    redis.call('HDEL', list, name)
    redis.call('DEL', prefix .. 'unacked_index:' .. name)
  end
end
