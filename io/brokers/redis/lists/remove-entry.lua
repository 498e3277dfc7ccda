-- Searches one batch of a list for the entry with a fingerprint, and removes it.
--
-- KEYS: the list.
-- ARGV: how many of the oldest entries to skip, the maximum number of entries to check, and the fingerprint.
-- Returns 1 if it found the entry, 0 if the list has more entries to check, and -1 if it has none.

--include fingerprint.lua

for i = 1, tonumber(ARGV[2]) do
  local text = redis.call('LINDEX', KEYS[1], -ARGV[1] - i)
  if not text then return -1 end
  if fingerprintOf(text) == ARGV[3] then
    redis.call('LREM', KEYS[1], -1, text)
    return 1
  end
end
return 0
