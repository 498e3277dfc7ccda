-- Reads the next page of a Redis list, from its oldest element toward its newest, for `list-search.ts`. The cursor is
-- the number of elements read so far and the SHA-1 of the last one, which reveals whether another client has removed
-- any.
--
-- KEYS: the list.
-- ARGV: the two parts of the cursor, the maximum number of elements, the maximum bytes, and the maximum size of one
-- element.
-- Returns false if the cursor's element has moved. Otherwise returns the text and SHA-1 of each further element, as
-- many as fit but at least one. The text of an element that is too large is empty.
local passed = tonumber(ARGV[1])
local remaining = redis.call('LLEN', KEYS[1]) - passed
if remaining < 0 or (passed > 0 and redis.sha1hex(redis.call('LINDEX', KEYS[1], remaining)) ~= ARGV[2]) then return false end
local count, found, bytes = math.min(remaining, tonumber(ARGV[3])), {}, 0
if count == 0 then return found end
local texts = redis.call('LRANGE', KEYS[1], remaining - count, remaining - 1)
for at = #texts, 1, -1 do
  bytes = bytes + #texts[at]
  if #found > 0 and bytes > tonumber(ARGV[4]) then break end
  found[#found + 1] = #texts[at] <= tonumber(ARGV[5]) and texts[at] or ''
  found[#found + 1] = redis.sha1hex(texts[at])
end
return found
