-- Adds the size of one member's result to the total of its join (such as a chord's header), and returns the bytes of
-- the members that were counted before it. From that a worker decides whether the result goes to the value store. A
-- repeated call counts nothing twice.
-- KEYS: the counts of the run. ARGV: the key of the join, the member, its bytes.
-- Lost counts only let more results pass through Redis, so they expire a day after the last call.
local before = redis.call('HGET', KEYS[1], ARGV[2])
if not before then
  before = redis.call('HINCRBY', KEYS[1], ARGV[1], ARGV[3]) - ARGV[3]
  redis.call('HSET', KEYS[1], ARGV[2], string.format('%d', before))
end
redis.call('EXPIRE', KEYS[1], 86400)
return tonumber(before)
