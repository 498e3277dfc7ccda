-- Returns the tags that a book has for one pod, so that its worker can compare them with what it really holds.
--
-- KEYS: the book. ARGV: a JSON object.
--   request.podHead    what the pod's tags begin with
--   request.void       the worker's key `BrokerKeys.void`
--   request.voidBelow  optional: the worker has given up a request for messages, which may still be on its way. From now
--                      on, `take.lua` gives nothing to a request whose first number is below this one.

--include ../../../redis/bounded-writes.lua

local book, request = KEYS[1], cjson.decode(ARGV[1])
if request.voidBelow and request.voidBelow > tonumber(redis.call('GET', request.void) or '0') then
  allowBoundedWrites(book)
  redis.call('SET', request.void, string.format('%d', request.voidBelow), 'EX', 3600)
end
local tags = {}
for _, tag in ipairs(redis.call('HKEYS', book)) do
  if string.sub(tag, 1, #request.podHead) == request.podHead then tags[#tags + 1] = tag end
end
return tags
