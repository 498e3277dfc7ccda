-- Moves messages to other lists if they are still in theirs. It checks the type of each target first, so that no
-- message is removed and then refused.
--
-- KEYS: their list.
-- ARGV: for each message the new list and its text.
-- Returns the number moved.

local moved = 0
for i = 1, #ARGV, 2 do redis.call('LLEN', ARGV[i]) end
for i = 1, #ARGV, 2 do
  if redis.call('LREM', KEYS[1], -1, ARGV[i + 1]) == 1 then
    redis.call('LPUSH', ARGV[i], ARGV[i + 1])
    moved = moved + 1
  end
end
return moved
