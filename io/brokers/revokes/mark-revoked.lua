-- Adds the id of a revoked message that is known to wait in a queue to the set of withdrawn ids (`marked`), so that
-- workers of every version discard it. The scripts that store and expire revokes include this file. A score ending in
-- .5 means a revoke, and an integer score a Workflow's cancel.
local function markRevoked(prefix, id, time, queue)
  local marked, ofQueue = prefix .. 'MARKED_KEY', prefix .. 'REVOKE_MARKS_KEY' .. queue
  redis.call('ZREMRANGEBYSCORE', marked, '-inf', time[1] - MARKED_SECONDS)
  local isCancelled = (tonumber(redis.call('ZSCORE', marked, id)) or 0.5) % 1 == 0
  if not isCancelled then redis.call('ZADD', marked, time[1] .. '.5', id) end
  redis.call('ZREMRANGEBYSCORE', ofQueue, '-inf', (time[1] - MARKED_SECONDS) .. '000')
  redis.call('ZADD', ofQueue, time[1] .. '999', id)
  for _, key in ipairs({marked, ofQueue}) do redis.call('EXPIRE', key, MARKED_SECONDS) end
end
