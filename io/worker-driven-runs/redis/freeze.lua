-- Begins moving a worker-driven run (a small canvas whose workers send each next step) to the engine: makes the
-- operator its owner, so that no worker may send a further step. It implements `freeze` in `record-store.ts`.
-- The script also pins the spec that the run gets in the engine: it stores the first one, so every retry uses that.
--
-- ARGV: the connection's `resultKeyPrefix`, the key prefix of the indexes, the run's name, and the spec.
-- Returns the record and the pinned spec, or nothing if the run has no record.
--include records.lua
--include read-record.lua
--include ../../redis/reserve.lua
local prefix, index, name, pin = unpack(ARGV)
local _, fields = readRecord(prefix, index, name, false)
if not fields then return {} end
local key = recordKey(prefix, redis.call('HGET', index .. 'records', name))
useReserve(key)
redis.call('HSETNX', key, 'pin', pin)
redis.call('HSETNX', key, 'owner', 'Operator')
return {(readRecord(prefix, index, name, false)), fields.pin or pin}
