-- Starts a worker-driven run (a small canvas whose workers send each next step) in one round trip: adds the canvas's
-- record, and pushes its first task messages if that succeeds. For a Python client whose broker is also the results
-- Redis.
--
-- KEYS: the queue list of each message. ARGV: the messages, and then the arguments of `add.lua`.
-- Returns the reply of `add.lua`.
local function addRecords(ARGV)
--include add.lua
end

local verdicts = addRecords({unpack(ARGV, #KEYS + 1)})
if verdicts[1] == 'Added' then
  for at, list in ipairs(KEYS) do redis.call('LPUSH', list, ARGV[at]) end
end
return verdicts
