-- Stores a signal for a `wait` step in the head (metadata) of its run, and notes that the operator has to reload the run.
-- It implements the rules of `core/runs/workflow/signals/store-signal.ts`.
--
-- KEYS: the run's head and state slots (8 bytes per task); the set of runs with new signals.
-- ARGV: the signal's field in the head, the signal, its round, and the run's UID. Then what the sender relied on: the
-- step's state slot and the number of its state, or '' and the length of the state slots. Last, only if the run may
-- not have begun: the digest of its spec, and the TTL in seconds of a head that has only signals (see `begin.lua`).
-- Returns 1, or 0 if the run has changed and nothing was written.

--include ../../redis/reserve.lua
useReserve(KEYS[1], 1)

local head, slots = KEYS[1], KEYS[2]
local known = redis.call('HMGET', head, 'round', 'cancelled', ARGV[1], 'digest')
if ARGV[7] and known[4] and known[4] ~= ARGV[7] then return 0 end
local isBeforeStart = ARGV[7] and not known[1]
local isOpen = known[1] == ARGV[3] and known[2] == '' and redis.call('EXISTS', slots) == 1
if known[3] or not (isOpen or isBeforeStart) then return 0 end
local found = redis.call('STRLEN', slots)
if ARGV[5] ~= '' then found = string.byte(redis.call('GETRANGE', slots, ARGV[5] * 8, ARGV[5] * 8)) or 0 end
if found ~= tonumber(ARGV[6]) then return 0 end

redis.call('HSET', head, ARGV[1], ARGV[2])
redis.call('HINCRBY', head, 'signalled', 1)
if isBeforeStart then
  redis.call('HSET', head, 'digest', ARGV[7])
  return redis.call('EXPIRE', head, ARGV[8])
end
redis.call('SADD', KEYS[3], ARGV[4])
-- An operator that starts reloads every run, so it does not need older entries.
redis.call('EXPIRE', KEYS[3], 86400)
return 1
