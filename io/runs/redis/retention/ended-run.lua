-- Included at the start of each script with which the garbage collector changes an ended run. It makes the script
-- return false if the run is live again, or has changed since the caller read it.
--
-- KEYS: head, state slots, retained texts, outbox, references, join counts, registry, the reservation of its run id,
-- the namespace's index.
-- ARGV: the UID, the 48-bit run id, the revision or '' if it has no head, then the script's own arguments.
local head, slots, retained, outbox, references, joinCounts, registry, reservation, index = unpack(KEYS)
local uid, run48, rev = unpack(ARGV, 1, 3)
if redis.call('HGET', registry, run48) == uid or (redis.call('HGET', head, 'rev') or '') ~= rev then return false end
-- A full Redis refuses a script only at its first write, and it accepts a deletion.
redis.call('UNLINK', joinCounts)
