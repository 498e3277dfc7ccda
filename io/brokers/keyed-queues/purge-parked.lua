-- Purges a keyed queue: each call removes one batch of its parked messages. Running tasks keep their permits.
--
-- ARGV: the key prefix, the queue, and from the second call on the number that the previous call returned. Messages
-- that arrived after the first call stay.
-- Returns 0 if nothing was left to remove.

--include read-parked.lua

local PORTION, PORTION_BYTES = 250, 4 * 1024 * 1024
local parked = openParked(ARGV[1], ARGV[2])
local lines = parked.lines
local high, bytes = tonumber(ARGV[3]) or lines.state.number, 0
local marks = parked.marksAfter(0, 0, high, PORTION)
for at = #marks - 1, 1, -2 do
  if bytes < PORTION_BYTES then bytes = bytes + #lines.remove(marks[at]) end
end
lines.close()
return marks[1] and high or 0
