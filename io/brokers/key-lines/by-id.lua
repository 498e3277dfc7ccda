-- Finds messages in the lines of a queue by their ids.
--
-- ARGV: the prefix of the keys, the queue, `Find`, `Remove`, `Discard` or a number, and the ids.
-- Returns the id of each message that is there. After `Remove` its text follows each id; `Discard` removes it without.
-- A number sets the messages aside for so many milliseconds, and 0 puts them back (`aside.lua`).

--include open-lines.lua

local prefix, queue, found = ARGV[1], ARGV[2], {}
local lines = openLines(prefix, queue, redis.call('HGET', prefix .. 'RULES_KEY', queue), redis.call('TIME'))
local asideMs = tonumber(ARGV[3])
for at = 4, lines.count() > 0 and #ARGV or 0 do
  if redis.call('HEXISTS', lines.base .. 'texts', ARGV[at]) == 1 then
    found[#found + 1] = ARGV[at]
    if ARGV[3] == 'Remove' then found[#found + 1] = lines.remove(ARGV[at]) end
    if ARGV[3] == 'Discard' then lines.remove(ARGV[at]) end
    if asideMs == 0 then lines.putBack(ARGV[at]) elseif asideMs then lines.setAside(ARGV[at], asideMs) end
  end
end
lines.close()
return found
