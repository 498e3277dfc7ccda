-- Reads the end of some in-flight entries of Celery workers, which names their queue, and the eta of their messages.
--
-- KEYS: the unacked set of each message.
-- ARGV: the tag of each message.
-- Returns a flat list with the tail and the eta of each entry. A missing entry or eta is an empty string.

local found = {}
for i, key in ipairs(KEYS) do
  local entry = redis.call('HGET', key, ARGV[i]) or ''
  local at = string.find(entry, '"eta":', 1, true)
  found[#found + 1] = string.sub(entry, -1200)
  found[#found + 1] = at and string.match(entry, '^"eta":%s*"([^"]*)"', at) or ''
end
return found
