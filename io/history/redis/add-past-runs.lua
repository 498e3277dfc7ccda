-- Adds runs to the history of their namespace, or replaces them, and drops the oldest runs beyond the bounds. So many at
-- most are dropped in one call that Redis is not held up. What is dropped or replaced is no longer to be copied: the script
-- spells its name as `uncopiedName` does.
--
-- KEYS: the order of the runs, their summaries, their details, times by shape, the order of the shapes, the runs that are
-- to be copied. ARGV: the most runs, the oldest end that is kept (ms), seconds that the keys stay, the most shapes; then for
-- each run its uid, when it ended (ms), summary, details, the shape or '', its times, its name among those to be copied or ''.
local runs, summaries, details, times, shapes, uncopied = unpack(KEYS)
local mostDropped = 99 + (#ARGV - 4) / 7
local function forgetUncopied(run)
  local at = redis.call('ZSCORE', runs, run)
  if at then redis.call('SREM', uncopied, run .. string.format(' %.0f', tonumber(at))) end
end
local function dropOldest(order, most, hashes)
  local excess = redis.call('ZCARD', order) - most
  if excess <= 0 then return end
  local oldest = redis.call('ZRANGE', order, 0, math.min(excess, mostDropped) - 1)
  if order == runs and redis.call('EXISTS', uncopied) == 1 then
    for _, each in ipairs(oldest) do forgetUncopied(each) end
  end
  redis.call('ZREM', order, unpack(oldest))
  for _, hash in ipairs(hashes) do redis.call('HDEL', hash, unpack(oldest)) end
end
local function addTimes(uid, ended, shape, text)
  local lines = {uid .. ' ' .. text}
  for line in string.gmatch(redis.call('HGET', times, shape) or '', '[^\n]+') do
    if #lines < 10 and string.sub(line, 1, #uid) ~= uid then lines[#lines + 1] = line end
  end
  redis.call('HSET', times, shape, table.concat(lines, '\n'))
  redis.call('ZADD', shapes, ended, shape)
  dropOldest(shapes, tonumber(ARGV[4]), {times})
end
for at = 5, #ARGV, 7 do
  local uid, ended, summary, detail, shape, text, copied = unpack(ARGV, at, at + 6)
  forgetUncopied(uid)
  redis.call('ZADD', runs, ended, uid)
  redis.call('HSET', summaries, uid, summary)
  redis.call('HSET', details, uid, detail)
  if shape ~= '' then addTimes(uid, ended, shape, text) end
  if copied ~= '' then redis.call('SADD', uncopied, copied) end
end
local old = redis.call('ZCOUNT', runs, '-inf', '(' .. ARGV[2])
dropOldest(runs, math.min(tonumber(ARGV[1]), redis.call('ZCARD', runs) - old), {summaries, details})
for _, key in ipairs(KEYS) do redis.call('EXPIRE', key, ARGV[3]) end
return 'Added'
