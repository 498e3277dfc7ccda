-- Stores and announces a result as Celery does, unless its key has one. Then it returns that, and changes nothing.
-- `one_trip_results.py` of the launcher calls it.
--
-- KEYS: the key of the result, and perhaps a second key that gets it too, without a notice.
-- ARGV: the result, and for how many seconds it is kept; 0 is for ever.

local standing = redis.call('GET', KEYS[1])
if standing then return standing end
for _, key in ipairs(KEYS) do
  if ARGV[2] == '0' then redis.call('SET', key, ARGV[1]) else redis.call('SETEX', key, ARGV[2], ARGV[1]) end
end
redis.call('PUBLISH', KEYS[1], ARGV[1])
