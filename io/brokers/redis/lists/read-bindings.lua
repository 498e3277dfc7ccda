-- Reads kombu's bindings of several queues, from which `queue-lists.ts` learns the names of their priority lists.
--
-- KEYS: the bindings of each queue.
-- ARGV: the maximum number of bindings for each.
-- Returns the bindings of each queue, or nil for those that cannot be read.

local found, areMissing = {}, #KEYS > 1 and redis.pcall('EXISTS', unpack(KEYS)) == 0
for i, key in ipairs(KEYS) do
  local bindings = areMissing and {} or redis.pcall('SRANDMEMBER', key, ARGV[1])
  found[i] = not bindings.err and bindings
end
return found
