-- Acquires, renews or releases the lock that lets one TypeScript worker consume from a RabbitMQ queue with
-- `x-single-active-consumer` (`single-active-locks.ts`). The lock lasts as long as its holder's lease.
--
-- KEYS: the lock.
-- ARGV: the worker, the key prefix of leases, and 1 to acquire or 0 to release.
-- Returns 1 if the worker holds the lock, and otherwise 0.

--include ../../redis/bounded-writes.lua

-- A lock is valid for this long after its renewal even without a lease, which a starting worker may not have written
-- yet.
local LOCK_GRACE_MS = 5000
-- The TTL only cleans up the locks of queues that nobody serves any more. It is long because an inline task may block
-- the renewal.
local LOCK_EXPIRY_MS = 86400 * 1000

allowBoundedWrites(KEYS[1])
local holder = redis.call('GET', KEYS[1])
if ARGV[3] == '0' then
  if holder == ARGV[1] then redis.call('DEL', KEYS[1]) end
  return 0
end
if holder and holder ~= ARGV[1] then
  local isFresh = redis.call('PTTL', KEYS[1]) > LOCK_EXPIRY_MS - LOCK_GRACE_MS
  if isFresh or redis.call('EXISTS', ARGV[2] .. holder) == 1 then return 0 end
end
redis.call('SET', KEYS[1], ARGV[1], 'PX', LOCK_EXPIRY_MS)
return 1
