-- Finds messages in the lines of a queue by their ids.
--
-- ARGV: the prefix of the keys, the queue, `Find`, `Discard` or a number, and the ids.
-- Returns the ids that have a message there. `Discard` returns an id for each message that it has removed, and removes
-- `MESSAGES_A_CALL` at most. A number sets the messages aside for so many milliseconds, and 0 puts them back (`aside.lua`).

--include open-lines.lua

-- So many messages of one id are set aside at most.
local MAX_NAMESAKES = 8

local prefix, queue, discards, found = ARGV[1], ARGV[2], ARGV[3] == 'Discard', {}
local asideMs, time = tonumber(ARGV[3]), redis.call('TIME')
local lines = openLines(prefix, queue, redis.call('HGET', prefix .. 'RULES_KEY', queue), time)
for at = 4, lines.count() > 0 and #ARGV or 0 do
  for _, mark in ipairs(lines.marksOf(ARGV[at], discards and MESSAGES_A_CALL - #found or asideMs and MAX_NAMESAKES or 1)) do
    found[#found + 1] = ARGV[at]
    if discards then lines.remove(mark) end
    if asideMs == 0 then lines.putBack(mark) elseif asideMs then lines.setAside(mark, asideMs) end
  end
end
lines.close()
return found
