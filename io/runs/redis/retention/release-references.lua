-- Deletes a batch of a compacted run's references to stored task results (`reference.lua`), and restores the original
-- expiry of those results.
-- KEYS: head, retained texts, references. ARGV: a cursor, and '1' to copy the results back into the run.
-- Returns the next cursor, or false when no reference remains.
--include reference.lua
local head, retained, references = unpack(KEYS)
local rev = ARGV[2] == '1' and redis.call('HGET', head, 'rev')
local cursor, flat = unpack(redis.call('HSCAN', references, ARGV[1], 'COUNT', 200))
local bytes = 0
for at = 1, #flat, 2 do
  if bytes > FETCHED_BYTES then return ARGV[1] end
  local reference = parseReference(flat[at + 1])
  -- After a change of the run, the field may belong to another attempt.
  local text = reference.rev == rev and readValue(reference.key, reference.length)
  if text then
    redis.call('HSET', retained, flat[at], text)
    bytes = bytes + #text
  end
  if reference.expiresAtMs ~= '0' then redis.call('PEXPIREAT', reference.key, reference.expiresAtMs) end
  redis.call('HDEL', references, flat[at])
end
return redis.call('EXISTS', references) == 1 and cursor
