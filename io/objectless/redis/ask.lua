-- Notes a request if the run exists. Requests are answered in the order in which they came. ARGV: name, request.
--include keys.lua
--include ../../redis/bounded-writes.lua
if redis.call('HEXISTS', heads, ARGV[1]) == 0 then return 0 end
allowBoundedWrites(asked)
local last = redis.call('ZRANGE', asked, -1, -1, 'WITHSCORES')[2] or 0
redis.call('ZADD', asked, last + 1, ARGV[2] .. ' ' .. ARGV[1])
return 1
