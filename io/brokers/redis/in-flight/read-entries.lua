-- Reads entries of an in-flight record (a Redis hash of unacknowledged messages) by tag.
--
-- KEYS: the in-flight record.
-- ARGV: the maximum number of bytes, then the tags.
-- Returns the entries of the first tags, as many as fit but at least one. A missing entry is an empty string.

local entries, bytes = {}, 0
for i = 2, #ARGV do
  bytes = bytes + redis.call('HSTRLEN', KEYS[1], ARGV[i])
  if i > 2 and bytes > tonumber(ARGV[1]) then break end
  entries[i - 1] = redis.call('HGET', KEYS[1], ARGV[i]) or ''
end
return entries
