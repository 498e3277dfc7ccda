-- Adds or replaces ended runs in the history of their namespace, and deletes the oldest runs beyond the limits of count
-- and age. One call deletes only a limited number, so that Redis is not blocked. A deleted or replaced run is also
-- removed from the set of runs to copy to PostgreSQL, whose members must be spelled as in `uncopiedName`.
--
-- KEYS: the runs by end time, their summaries, their details, step times by shape (the structure of a run), the shapes
-- by last use, the runs to copy.
-- ARGV: maximum number of runs, the oldest end time to keep (ms), TTL of the keys (s), maximum number of shapes; then
-- for each run its uid, end time (ms), summary, details, shape or '', step times, and its member in the set to copy or
-- ''.
local runs, summaries, details, times, shapes, uncopied = unpack(KEYS)
local maxDropped = 99 + (#ARGV - 4) / 7
local function forgetUncopied(run)
  local at = redis.call('ZSCORE', runs, run)
  if at then redis.call('SREM', uncopied, run .. string.format(' %.0f', tonumber(at))) end
end
local function dropOldest(order, maxCount, hashes)
  local excess = redis.call('ZCARD', order) - maxCount
  if excess <= 0 then return end
  local oldest = redis.call('ZRANGE', order, 0, math.min(excess, maxDropped) - 1)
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
