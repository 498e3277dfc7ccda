-- Queues a user's request about a worker-driven run, a small canvas whose workers send each next step. The request is
-- to create the run's Workflow, or to cancel or retry the run. The operator handles it later, like those of
-- `io/canvas-runs/redis/submit-request.lua`. A cancel also takes effect immediately, even while no operator runs:
-- workers send no further steps.
--
-- ARGV: the connection's `resultKeyPrefix`, the key prefix of the indexes, the run's name, and the request.
-- Returns 0 if the run has no record, and otherwise 1.
--include records.lua
--include ../../redis/bounded-writes.lua
local prefix, index, name, request = unpack(ARGV)
local run48 = redis.call('HGET', index .. 'records', name)
local key = run48 and recordKey(prefix, run48)
if not key or redis.call('EXISTS', key) == 0 then return 0 end
if request ~= 'Workflow' and redis.call('HGET', key, 'owner') == 'Finished' then return 1 end
allowBoundedWrites(key)
local last = redis.call('ZRANGE', index .. 'asked', -1, -1, 'WITHSCORES')[2] or 0
redis.call('ZADD', index .. 'asked', last + 1, request .. ' ' .. name)
if request == 'Cancel' then redis.call('HSET', key, 'owner', 'Operator', 'cancelled', '1') end
return 1
