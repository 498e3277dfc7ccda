-- Stores and announces results as Celery does, each only if its key still has the value that the caller has read.
-- `unique/state_copies.py` of the launcher calls it.
--
-- KEYS: the keys of the results.
-- ARGV: the seconds for which they are kept, or 0 for ever. Then for each key the SHA-1 of the value that was read, or of
-- the empty text if it had none, and the new value.

for at, key in ipairs(KEYS) do
  local text = ARGV[at * 2 + 1]
  if redis.sha1hex(redis.call('GET', key) or '') == ARGV[at * 2] then
    if ARGV[1] == '0' then redis.call('SET', key, text) else redis.call('SETEX', key, ARGV[1], text) end
    redis.call('PUBLISH', key, text)
  end
end
