-- Reports that a member of a chord has ended, using Celery's own Redis keys as Celery 5.7 does. Only the first report
-- of each member counts. Once all members have reported, exactly one caller gets the right to send the chord's body.
--
-- KEYS: the group's key with these suffixes: `.j` (the members' entries), `.t` (an adjustment of the size), `.s` (the
-- size), `.d` (the members that have reported), no suffix, and `.c` (the claim on the body).
-- ARGV: the member, its entry, its score, the TTL of the keys in seconds, the TTL of a claim on the body, and a token
-- that identifies the caller's claim.
-- Returns 1 if the caller must send the body, 0 while members are missing, -1 if the body was sent, and -2 while
-- another caller has the claim.

--include ../../redis/reserve.lua

useReserve(KEYS[1], 1)
if redis.call('GET', KEYS[6]) == 'done' then return -1 end
if redis.call('SISMEMBER', KEYS[4], ARGV[1]) == 0 then
  redis.call('ZADD', KEYS[1], ARGV[3], ARGV[2])
  redis.call('SADD', KEYS[4], ARGV[1])
end
local count = redis.call('ZCOUNT', KEYS[1], '-inf', '+inf')
for i = 1, 5 do redis.call('EXPIRE', KEYS[i], ARGV[4]) end
local size = redis.call('GET', KEYS[3])
if not size or count ~= tonumber(size) + tonumber(redis.call('GET', KEYS[2]) or '0') then return 0 end
if redis.call('SET', KEYS[6], ARGV[6], 'NX', 'EX', ARGV[5]) then return 1 end
return -2
