-- Returns the delivery tags that an in-flight record (a Redis hash of unacknowledged messages) has for one pod, so that
-- its worker can compare them with the messages that it really holds.
--
-- KEYS: the in-flight record.
-- ARGV: a JSON object.
-- - request.podHead: the prefix of the pod's tags. Without it no tags are listed, since the record may be too large.
-- - request.void: the worker's key `BrokerKeys.voidedClaims`.
-- - request.voidBelow: optional. The worker has abandoned a claim request, which may still arrive. From now on,
--   `claim.lua` returns nothing to a request whose first tag number is below this one.

--include ../../../redis/bounded-writes.lua

local inFlight, request = KEYS[1], cjson.decode(ARGV[1])
if request.voidBelow and request.voidBelow > tonumber(redis.call('GET', request.void) or '0') then
  allowBoundedWrites(inFlight)
  redis.call('SET', request.void, string.format('%d', request.voidBelow), 'EX', 3600)
end
local tags = {}
for _, tag in ipairs(request.podHead and redis.call('HKEYS', inFlight) or {}) do
  if string.sub(tag, 1, #request.podHead) == request.podHead then tags[#tags + 1] = tag end
end
return tags
