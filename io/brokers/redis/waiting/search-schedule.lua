-- Searches one page of a queue's scheduled messages in the order in which they are due, and optionally deletes the
-- matches. The request and reply are those of `search-queue.lua`. The cursor is the due time and the entry id of the
-- last message read.
local prefix = ARGV[1]
--include ../schedule-functions.lua
--include search-reply.lua
local _, due = keysOf(queue)
local dueAt, anchor = tonumber(ARGV[3]), ARGV[4]
local isCursorValid = tonumber(redis.call('ZSCORE', due, anchor)) == dueAt
local passed = isCursorValid and redis.call('ZRANK', due, anchor) + 1 or redis.call('ZCOUNT', due, '-inf', '(' .. ARGV[3])
local length, entryIds, texts, bytes = redis.call('ZCARD', due), redis.call('ZRANGE', due, passed, passed + PAGE / 2 - 1), {}, 0
for at, each in ipairs(entryIds) do
  if bytes > pageBytes then break end
  texts[at] = read(queue, each) or ''
  bytes = bytes + #texts[at]
end
local page = summarize(texts, function(at) return entryIds[at] end)
for at in pairs(page.dropped) do drop(queue, entryIds[at]) end
if next(page.dropped) then updateFirstDue(queue) end
if page.lastKept > 0 then
  anchor = entryIds[page.lastKept]
  dueAt = tonumber(redis.call('ZSCORE', due, anchor))
end
return {dueAt, anchor, passed, countBefore(1) + passed, page.lines, page.found, page.stayed, passed + page.last >= length and 1 or 0}
