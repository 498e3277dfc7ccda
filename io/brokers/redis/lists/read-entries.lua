-- Reads entries of a list for showing them to users, the oldest first. A large entry is returned without its middle.
--
-- KEYS: the list.
-- ARGV: how many of the oldest entries to skip, and the maximum number of entries.
-- Returns `[fingerprint, bytes, text]` for each entry, or `[fingerprint, bytes, head, tail]` for a large one.

--include fingerprint.lua

-- One call stops after about this many bytes.
local BATCH_BYTES = 4 * 1024 * 1024

local found, bytes = {}, 0
for i = 1, tonumber(ARGV[2]) do
  local text = redis.call('LINDEX', KEYS[1], -ARGV[1] - i)
  if not text or bytes > BATCH_BYTES then break end
  bytes = bytes + #text
  if #text <= WHOLE_BYTES then
    found[i] = {fingerprintOf(text), #text, text}
  else
    found[i] = {fingerprintOf(text), #text, string.sub(text, 1, HEAD_BYTES), string.sub(text, -TAIL_BYTES)}
  end
end
return found
