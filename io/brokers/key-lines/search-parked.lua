-- Like `search-queue.lua`, for the parked messages of a queue: the most urgent first, and of these the oldest. One pass reads
-- those that were there when it began, and the next pass those that have come since. The cursor is the score of the last
-- message that was read, and the numbers of arrival between which this pass reads. Each wanted message gets its facts.

--include read-parked.lua
--include ../redis/waiting/answer.lua

local parked = openParked(ARGV[1], queue)
local lines, score = parked.lines, tonumber(ARGV[3])
local low, high = string.match(ARGV[4], '^(%d*) ?(%d*)')
low, high = tonumber(low) or 0, tonumber(high) or lines.state.number
-- The lines were removed, and count anew.
if low > high then low = 0 end

-- A removal is much more work than a look.
local marks, entries, texts, bytes = parked.marksAfter(score, low, high, dropName == '' and PAGE / 2 or PAGE / 4), {}, {}, 0
if not marks[1] then return {0, string.format('%d', high), lines.count(), 0, '', {}, 0, 1} end
for at = 1, #marks / 2 do
  if bytes > pageBytes then break end
  entries[at] = lines.entryOf(marks[2 * at - 1])
  texts[at], bytes = entries[at].text, bytes + #entries[at].text
end
local passed = redis.call('ZRANK', lines.base .. 'order', marks[1])
local made = answer(texts, function(at) return mark(texts[at]) end)
for _, found in ipairs(made.found) do found[5], found[6] = found[5] or false, parked.factsOf(entries[found[1]]) end
-- The newest first, so that a merged message does not become a survivor just before it is dropped too.
for at = made.last, 1, -1 do
  if made.dropped[at] then lines.remove(entries[at].mark) end
end
lines.close()
return {tonumber(marks[2 * made.last]) or score, string.format('%d %d', low, high), passed, passed, made.lines, made.found, made.stayed, 0}
