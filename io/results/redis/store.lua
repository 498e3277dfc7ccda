-- Stores and publishes task results as Celery does, without ever overwriting a success.
--
-- KEYS: the results.
-- ARGV: a JSON list with each key's TTL in seconds as a string, the text for each key, then a JSON list with a number
-- or false for each key. A number also protects a stored FAILURE or REVOKED, if that is tagged with at least this
-- number. The tag says which try of a run stored it (`core/celery/results/end-number.ts`).
-- Returns for each key 1 if the result was stored, and otherwise 0.

--include ../../redis/reserve.lua
useReserve(KEYS[1], 1)
--include store-functions.lua

local replies, ttls, keepsEndsFrom = {}, cjson.decode(ARGV[1]), cjson.decode(ARGV[#ARGV])
local function ended(key, from)
  local status = string.match(redis.call('GETRANGE', key, 0, 63), '^{%s*"status":%s*"([^"]*)"')
  if status ~= 'FAILURE' and status ~= 'REVOKED' then return false end
  return tonumber(string.match(redis.call('GETRANGE', key, -64, -1), ', "END_NUMBER_FIELD": (%d+)}$') or 0) >= from
end
for i, key in ipairs(KEYS) do
  local keepsEnd = keepsEndsFrom[i] and ended(key, keepsEndsFrom[i])
  replies[i] = keepsEnd and 0 or store(key, ttls[i], ARGV[i + 1])
end
return replies
