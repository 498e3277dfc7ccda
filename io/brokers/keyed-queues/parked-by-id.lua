-- Finds, removes or sets aside the parked messages of a keyed queue by task id.
--
-- ARGV: the key prefix, the queue, an action, and the ids. The actions:
-- - `Find` returns the ids that have a parked message.
-- - `Discard` removes up to `MESSAGE_BATCH_SIZE` messages, and returns an id for each.
-- - A number sets the messages aside for that many milliseconds, and 0 restores them (`set-aside.lua`).

--include open-key-queues.lua

-- Maximum number of messages with the same id that are set aside.
local MAX_NAMESAKES = 8

local prefix, queue, discards, found = ARGV[1], ARGV[2], ARGV[3] == 'Discard', {}
local asideMs, time = tonumber(ARGV[3]), redis.call('TIME')
local lines = openLines(prefix, queue, redis.call('HGET', prefix .. 'RULES_KEY', queue), time)
for at = 4, lines.count() > 0 and #ARGV or 0 do
  for _, mark in ipairs(lines.marksOf(ARGV[at], discards and MESSAGE_BATCH_SIZE - #found or asideMs and MAX_NAMESAKES or 1)) do
    found[#found + 1] = ARGV[at]
    if discards then lines.remove(mark) end
    if asideMs == 0 then lines.putBack(mark) elseif asideMs then lines.setAside(mark, asideMs) end
  end
end
lines.close()
return found
