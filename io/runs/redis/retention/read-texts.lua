-- Reads the results and errors that a run retains. Where compaction has replaced one with a reference
-- (`reference.lua`), it is read from the task's stored result.
-- KEYS: head, retained texts, references. ARGV: the fields.
--include reference.lua
local head, retained, references = unpack(KEYS)
local texts, rev = redis.call('HMGET', retained, unpack(ARGV)), redis.call('HGET', head, 'rev')
for at, found in ipairs(redis.call('HMGET', references, unpack(ARGV))) do
  local reference = found and not texts[at] and parseReference(found)
  if reference and reference.rev == rev then texts[at] = readValue(reference.key, reference.length) or false end
end
return texts
