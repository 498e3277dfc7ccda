-- Stores one minute's samples for the trends of queues and pools (`trend-store.ts`). A page is a hash that covers a
-- range of minutes, with a field for each object. To save memory, a sample is usually stored as its difference from the
-- previous minute. A minute that is already stored stays as it is.
--
-- KEYS: the page.
-- ARGV: the minute within the page, `!` if the samples are full values instead of differences, the page's TTL in
-- seconds, then for each object its UID and its encoded sample.
-- Returns 1, or -1 if the page already has this minute or a later one. Returns 0 if the samples are differences and the
-- page lacks the previous minute, because Redis has lost data or a write came late.

local minute, seen = tonumber(ARGV[1]), redis.call('HGET', KEYS[1], 'seen') or ''
local last = tonumber(string.match(string.sub(seen, -5), '(%d+)!? $')) or -1
if last >= minute then return -1 end
if ARGV[2] == '' and last ~= minute - 1 then return 0 end
for at = 4, #ARGV, 2 do
  redis.call('HSET', KEYS[1], ARGV[at], (redis.call('HGET', KEYS[1], ARGV[at]) or '') .. ARGV[at + 1])
end
redis.call('HSET', KEYS[1], 'seen', seen .. ARGV[1] .. ARGV[2] .. ' ')
redis.call('EXPIRE', KEYS[1], ARGV[3])
return 1
