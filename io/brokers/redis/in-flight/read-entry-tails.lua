-- Finds the queue and eta of messages that Celery workers hold, without transferring the whole messages. kombu stores
-- each one as `[message, exchange, routing key]`, so the tail of the entry is enough to find the queue.
--
-- KEYS: for each message, the hash of unacknowledged messages that has it.
-- ARGV: the delivery tag of each message.
-- Returns a flat list with the tail and the eta of the first entries, as many as fit but at least one. A missing entry
-- or eta is an empty string.

local found, bytes = {}, 0
for i, key in ipairs(KEYS) do
  if bytes > IN_FLIGHT_BYTES_PER_CALL then break end
  local entry = redis.call('HGET', key, ARGV[i]) or ''
  bytes = bytes + #entry
  local at = string.find(entry, '"eta":', 1, true)
  found[#found + 1] = string.sub(entry, -1200)
  found[#found + 1] = at and string.match(entry, '^"eta":%s*"([^"]*)"', at) or ''
end
return found
