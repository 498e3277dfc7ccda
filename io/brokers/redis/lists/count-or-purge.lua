-- Counts the messages in the lists of a queue, and optionally deletes them. A key that is not a list is ignored.
--
-- KEYS: the lists.
-- ARGV: `drop` to delete the messages.
-- Returns their number.

local count = 0
for _, key in ipairs(KEYS) do
  local length = redis.pcall('LLEN', key)
  if type(length) == 'number' then
    count = count + length
    if ARGV[1] == 'drop' and length > 0 then redis.call('UNLINK', key) end
  end
end
return count
