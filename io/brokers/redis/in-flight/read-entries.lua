-- Reads entries of an in-flight record (a Redis hash of unacknowledged messages) by tag.
--
-- KEYS: the in-flight record.
-- ARGV: the tags.
-- Returns the entries of the first tags, as many as fit but at least one. A missing entry is an empty string.

local entries, bytes = {}, 0
for i = 1, #ARGV do
  bytes = bytes + redis.call('HSTRLEN', KEYS[1], ARGV[i])
  if i > 1 and bytes > IN_FLIGHT_BYTES_PER_CALL then break end
  entries[i] = redis.call('HGET', KEYS[1], ARGV[i]) or ''
end
return entries
