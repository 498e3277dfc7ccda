-- Reads the oldest messages of a list, which are the next to be claimed.
--
-- KEYS: the list.
-- ARGV: how many of the oldest messages to skip, the maximum number of messages, and of bytes.
-- Returns the texts, the oldest first, as many as fit but at least one.

local texts, bytes = {}, 0
for i = 1, tonumber(ARGV[2]) do
  local text = redis.call('LINDEX', KEYS[1], -ARGV[1] - i)
  if not text then break end
  bytes = bytes + #text
  if i > 1 and bytes > tonumber(ARGV[3]) then break end
  texts[i] = text
end
return texts
