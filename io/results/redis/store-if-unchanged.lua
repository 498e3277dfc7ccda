-- A compare-and-set for task results: stores and publishes each one as Celery does, but only if its key still has the
-- value that the caller read. `unique/state_copies.py` of the Python launcher calls it.
--
-- KEYS: the keys of the results.
-- ARGV: their TTL in seconds (0: forever). Then for each key the SHA-1 of the value that was read (of '' if there was
-- none), and the new value.

for at, key in ipairs(KEYS) do
  local text = ARGV[at * 2 + 1]
  if redis.sha1hex(redis.call('GET', key) or '') == ARGV[at * 2] then
    if ARGV[1] == '0' then redis.call('SET', key, text) else redis.call('SETEX', key, ARGV[1], text) end
    redis.call('PUBLISH', key, text)
  end
end
