-- Marks a run as ended. The script removes the run from the registry of live runs, clears its counts of held-back tasks
-- (backlog counts), and gives its keys a TTL. Task ids contain the run's 48-bit id, so the script also reserves that id
-- until the keys expire. Calling it again later neither renews the reservation nor takes the id from a newer run.
--
-- KEYS: head, state slots, retained texts, outbox, registry, the reservation of the run id.
-- ARGV: uid, run id, TTL in seconds, the key prefix of backlog counts.
-- Returns `Ended`.

--include ../../redis/bounded-writes.lua
allowBoundedWrites(KEYS[1])

--include clear-backlog-counts.lua
local owner = redis.call('HGET', KEYS[5], ARGV[2])
if owner == ARGV[1] then redis.call('HDEL', KEYS[5], ARGV[2]) end
local hasEndedBefore = not owner and redis.call('TTL', KEYS[1]) >= 0
if not hasEndedBefore and (not owner or owner == ARGV[1]) then redis.call('SET', KEYS[6], ARGV[1], 'EX', ARGV[3]) end
for i = 1, 4 do redis.call('EXPIRE', KEYS[i], ARGV[3]) end
clearBacklogCounts(KEYS[1], ARGV[4], ARGV[1])
return {'Ended'}
