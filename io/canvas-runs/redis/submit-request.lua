-- Queues a user's request about a CanvasRun, a run without a Workflow object. The request is to create that object, or
-- to cancel or retry the run. The operator handles the requests in order.
--
-- ARGV: the run's name, the request.
-- Returns 0 if the run does not exist, and otherwise 1.
--include keys.lua
--include ../../redis/bounded-writes.lua
if redis.call('HEXISTS', heads, ARGV[1]) == 0 then return 0 end
allowBoundedWrites(requests)
local last = redis.call('ZRANGE', requests, -1, -1, 'WITHSCORES')[2] or 0
redis.call('ZADD', requests, last + 1, ARGV[2] .. ' ' .. ARGV[1])
return 1
