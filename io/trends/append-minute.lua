-- Appends one minute to a page of trends (`trend-store.ts`). A minute that is already stored stays as it is.
--
-- KEYS: the page.
-- ARGV: the minute within the page, `!` if the entries are full values instead of differences, the page's TTL in
-- seconds, then UIDs and entries.
-- Returns 1, or -1 if the page already has this minute or a later one. For differences it returns 0 if the page does
-- not end with the previous minute: Redis has lost data, or a write came late.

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
