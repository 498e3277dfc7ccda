-- Searches one page of a queue's Redis list (KEYS[1]), from its oldest message toward its newest, and optionally
-- deletes the matches. The cursor is the number of messages read so far and the fingerprint of the last one.
-- Workers keep removing the oldest messages, which shifts all positions. So the script first locates the cursor's
-- message again. `search-reply.lua` describes ARGV.
--
-- Returns the next cursor, and nothing more if the cursor's message was not located yet. Otherwise it also returns how
-- many messages of the list and of the queue precede the page, a summary of each message, the matching messages, how
-- many of those could not be deleted, and 1 at the end of the list.
--include search-reply.lua
--include ../lists/latest-due.lua
local list, passed, anchor = KEYS[1], tonumber(ARGV[3]), ARGV[4]
local length = redis.call('LLEN', list)
local readable = ARGV[8] == '' and length or countAhead(list, length, ARGV[8])
if readable == 0 then passed = 0 end
local function nth(number) return redis.call('LINDEX', list, -math.max(1, math.min(number, length))) or '' end
local near = nth(passed)
-- Redis copies all that is requested, so large messages come in short pages.
local pageSize = math.max(1, math.min(PAGE, math.floor(pageBytes / math.max(1, #near, #nth(passed + 1), #nth(passed + PAGE)))))
local function findAnchor(high, low)
  for from = high, low, -200 do
    for at, text in ipairs(redis.call('LRANGE', list, -from, -math.max(low, from - 199))) do
      if fingerprintOf(text) == anchor then return from - at + 1 end
    end
  end
end
if passed > 0 and (passed > length or fingerprintOf(near) ~= anchor) then
  -- A requeued message moves the cursor's message the other way.
  local high = math.min(length, passed + math.floor(pageSize / 16))
  local low = math.max(1, high - pageSize + 1)
  -- Due messages may have moved it much further.
  passed = findAnchor(high, low) or findAnchor(math.min(length, high + pageSize), high + 1)
  if not passed and low > 1 then return {low - 1, anchor} end
  -- The cursor's message has left the list. If workers claimed it, they have claimed all before it too.
  passed = passed or 0
end
-- If the latest due message was deleted, the next ones went to the very front.
if passed > readable then passed = 0 end
local newestFirst, texts = passed < readable and redis.call('LRANGE', list, -math.min(readable, passed + pageSize), -passed - 1) or {}, {}
for at = 1, #newestFirst do texts[at] = newestFirst[#newestFirst + 1 - at] end
-- Limit the removals, because each write walks to its position from the nearer end of the list.
local distance = math.min(passed, length - passed)
if dropName ~= '' then maxMatches = math.min(maxMatches, math.max(16, math.floor(25000000 / (distance + 1)))) end
local page, count = summarize(texts, function(at) return fingerprintOf(texts[at]) end), 0
for at in pairs(page.dropped) do
  redis.call('LSET', list, -passed - at, dropName)
  count = count + 1
end
if count > 0 then redis.call('LREM', list, distance == passed and -count or count, dropName) end
if page.lastKept > 0 then anchor = fingerprintOf(texts[page.lastKept]) end
return {passed + page.last - count, anchor, passed, countBefore(2) + passed,
  page.lines, page.found, page.stayed, passed + page.last >= readable and 1 or 0}
