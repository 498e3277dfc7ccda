-- Searches one page of a keyed queue's parked messages, and optionally deletes the matches. It takes the same request
-- as `search-queue.lua`, and reads by priority, then oldest first. Each match is returned with what it waits for.
--
-- One pass reads the messages that were parked when it started, and the next pass those that have arrived since. The
-- cursor is the score of the last message read, and the range of arrival numbers that this pass reads.

--include read-parked.lua
--include ../redis/waiting/search-reply.lua

local parked = openParked(ARGV[1], queue)
local lines, score = parked.lines, tonumber(ARGV[3])
local low, high = string.match(ARGV[4], '^(%d*) ?(%d*)')
low, high = tonumber(low) or 0, tonumber(high) or lines.state.number
-- The per-key queues were deleted meanwhile, so the arrival numbers have restarted.
if low > high then low = 0 end

-- Removing a message costs much more than reading it, so a drop uses smaller pages.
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
-- Remove the newest first, so that a duplicate does not become the primary just before it is dropped too.
for at = made.last, 1, -1 do
  if made.dropped[at] then lines.remove(entries[at].mark) end
end
lines.close()
return {tonumber(marks[2 * made.last]) or score, string.format('%d %d', low, high), passed, passed, made.lines, made.found, made.stayed, 0}
