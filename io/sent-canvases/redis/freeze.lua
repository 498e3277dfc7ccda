-- Refuses all further claims of a run: `freeze` in `record-store.ts`. ARGV: the connection's `resultKeyPrefix`, the
-- beginning of the indexes, the name, and the text to keep. Returns the record and the kept text, or nothing.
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
