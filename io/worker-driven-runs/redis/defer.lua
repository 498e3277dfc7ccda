-- Puts a live worker-driven run (a small canvas whose workers send each next step) into the backlog of runs that wait
-- for capacity in the engine, unless it is there already.
-- ARGV: the connection's `resultKeyPrefix`, the key prefix of the indexes, the run's name, and its member in the
-- backlog.
--include records.lua
--include ../../redis/bounded-writes.lua
local prefix, index, name, member = unpack(ARGV)
allowBoundedWrites(index)
local run48 = redis.call('ZSCORE', index .. 'driven', name) and redis.call('HGET', index .. 'records', name)
local key = run48 and recordKey(prefix, run48)
if not key or redis.call('EXISTS', key) == 0 or redis.call('HSETNX', key, 'backlog', member) == 0 then return 0 end
redis.call('ZADD', index .. 'backlog', 0, member)
renew(index .. 'backlog')
return 1
