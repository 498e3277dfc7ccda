-- Sends a dead letter again: finds it by its fingerprint, pushes its message to a queue, and removes the dead letter.
--
-- The message keeps its id and all that its sender wrote. Its counts of worker deaths and deliveries are reset, or it
-- would immediately become a dead letter again. A failed task gets its retries back. It also loses the flag
-- `redelivered`, because a worker would drop a redelivered message whose failure is already stored. One header says how
-- often the message was sent again, and when it first became a dead letter.
--
-- The message is edited as a string, because it may be too large to load. Its headers follow its body, which is base64,
-- so unescaped quotes occur only around names and values.
--
-- KEYS: the dead letters, the list to push to, and optionally the queue's wake-up list.
-- ARGV: how many of the oldest dead letters to skip, how many to check, the fingerprint, and optionally a new routing
-- key.
-- Returns 1 if it found the dead letter, 0 if the list has more to check, and -1 if it has none.

--include fingerprint.lua
--include ../wake-worker.lua

for i = 1, tonumber(ARGV[2]) do
  local text = redis.call('LINDEX', KEYS[1], -ARGV[1] - i)
  if not text then return -1 end
  if fingerprintOf(text) == ARGV[3] then
    local letter = cjson.decode(text)
    local at = string.find(letter.text, '"headers":', 1, true) or #letter.text + 1
    -- The body is split off, because matching a pattern against a long one would take seconds.
    local body, rest = string.sub(letter.text, 1, at - 1), string.sub(letter.text, at)
    local function change(pattern, by) rest = string.gsub(rest, pattern, by, 1) end
    change('("arpeggio_deaths":%s*%[%s*%d+%s*,%s*)%d+', '%10')
    change('("arpeggio_deliveries":%s*%[%s*%d+%s*,%s*)%d+', '%10')
    change('("arpeggio_suspect":%s*)%b[]', '%1null')
    change('("arpeggio_lost_with":%s*)%b[]', '%1null')
    change('"arpeggio_unique":', '"arpeggio_was_unique":')
    change('"arpeggio_merged":', '"arpeggio_was_merged":')
    if letter.reason == 'FAILED_REASON' then
      change('("retries":%s*)%d+', '%10')
      rest = string.gsub(rest, '("redelivered":%s*)true', '%1false')
    end
    if ARGV[4] then
      change('("delivery_info":%s*{[^}]*"routing_key":%s*")[^"]*', function(start) return start .. ARGV[4] end)
    end
    local header = '"arpeggio_sent_again":'
    local before = string.match(rest, header .. '%s*%[(%d+)')
    if before then
      change('(' .. header .. '%s*%[)%d+', '%1' .. string.format('%d', before + 1))
    elseif type(letter.at) == 'string' and string.match(letter.at, '^[%d%-:.TZ]+$') then
      change('^("headers":%s*{)(%s*")', '%1' .. header .. '[1,"' .. letter.at .. '"],%2')
    end
    redis.call('LPUSH', KEYS[2], body .. rest)
    if KEYS[3] then wakeWorker(KEYS[3]) end
    redis.call('LREM', KEYS[1], -1, text)
    return 1
  end
end
return 0
