-- Marks the id of a revoked message that is known to wait, so that workers of every version discard it. The half
-- second tells it from the mark of a cancel, which `expire-revokes.lua` must leave alone.
local function markRevoked(prefix, id, time)
  redis.call('ZREMRANGEBYSCORE', prefix .. 'MARKED_KEY', '-inf', time[1] - MARKED_SECONDS)
  redis.call('ZADD', prefix .. 'MARKED_KEY', 'NX', time[1] .. '.5', id)
  redis.call('EXPIRE', prefix .. 'MARKED_KEY', MARKED_SECONDS)
end
