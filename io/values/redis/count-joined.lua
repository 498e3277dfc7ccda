-- The results of a join, such as the members of a chord, are collected into one list. To keep that list small enough
-- for a message, workers put results into the value store (S3 or a volume) once their total is too large. This script
-- adds one member's result to the total, and returns the bytes that were counted before it. A repeated call counts
-- nothing twice, and returns the same number.
--
-- KEYS: the run's hash of counts. ARGV: the field of the join, the field of the member, the bytes of its result.
-- The counts expire a day after the last call. Losing them only lets more results pass through Redis.
local before = redis.call('HGET', KEYS[1], ARGV[2])
if not before then
  before = redis.call('HINCRBY', KEYS[1], ARGV[1], ARGV[3]) - ARGV[3]
  redis.call('HSET', KEYS[1], ARGV[2], string.format('%d', before))
end
redis.call('EXPIRE', KEYS[1], 86400)
return tonumber(before)
