-- Adds the record of one canvas and pushes its first messages, for a Python client whose broker is the Redis of the results.
--
-- KEYS: the list of each message. ARGV: the messages, and then the arguments of `add.lua`. Returns what that returns.
local function addRecords(ARGV)
--include add.lua
end

local verdicts = addRecords({unpack(ARGV, #KEYS + 1)})
if verdicts[1] == 'Added' then
  for at, list in ipairs(KEYS) do redis.call('LPUSH', list, ARGV[at]) end
end
return verdicts
