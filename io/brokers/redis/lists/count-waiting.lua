-- Counts the messages in the lists of several queues. A key that is not a list counts as empty.
--
-- KEYS: the lists, queue by queue.
-- ARGV: the number of lists of each queue.
-- Returns the count of each queue.

local counts = {}
local at = 0
for i = 1, #ARGV do
  local count = 0
  for j = at + 1, at + ARGV[i] do
    local length = redis.pcall('LLEN', KEYS[j])
    if type(length) == 'number' then count = count + length end
  end
  counts[i], at = count, at + ARGV[i]
end
return counts
