-- Adds or replaces ended runs in the history of their namespace, and deletes the oldest runs beyond the limits of count
-- and age. One call deletes only a limited number, so that Redis is not blocked. A run that is still to be copied to
-- PostgreSQL may stay beyond the limit of count. If it is deleted all the same, it is counted as lost. The members of
-- the set of runs to copy must be spelled as in `uncopiedName`. A run that a user has deleted has the time of the
-- deletion as its summary, and is added again only with a later end.
--
-- KEYS: the runs by end time, their summaries, their details, step times by shape (the structure of a run), the shapes
-- by last use, the runs to copy, the number of lost runs.
-- ARGV: maximum number of runs, the oldest end time to keep (ms), TTL of the keys (s), maximum number of shapes, how
-- many more runs may stay until they are copied (0 without PostgreSQL), '1' if the number of those must not grow, TTL
-- of the number of lost runs (s); then for each run its uid, end time (ms), summary, details, shape or '', step times,
-- its member in the set to copy or '', and '1' if it must not replace a record.
-- Reply: the number of deleted runs, and how many of them are lost.
local runs, summaries, details, times, shapes, uncopied, lostRuns = unpack(KEYS)
local maxRuns, maxExtraRuns = tonumber(ARGV[1]), tonumber(ARGV[5])
local maxDropped = 99 + (#ARGV - 7) / 8
local ceiling = maxRuns + maxExtraRuns
if ARGV[6] == '1' then ceiling = math.min(ceiling, math.max(maxRuns, redis.call('ZCARD', runs))) end
local function uncopiedName(run, endedAt)
  return run .. string.format(' %.0f', tonumber(endedAt))
end
local function addTimes(uid, ended, shape, text)
  local lines = {uid .. ' ' .. text}
  for line in string.gmatch(redis.call('HGET', times, shape) or '', '[^\n]+') do
    if #lines < 10 and string.sub(line, 1, #uid) ~= uid then lines[#lines + 1] = line end
  end
  redis.call('HSET', times, shape, table.concat(lines, '\n'))
  redis.call('ZADD', shapes, ended, shape)
  local excess = redis.call('ZCARD', shapes) - tonumber(ARGV[4])
  if excess <= 0 then return end
  local oldest = redis.call('ZRANGE', shapes, 0, math.min(excess, maxDropped) - 1)
  redis.call('ZREM', shapes, unpack(oldest))
  redis.call('HDEL', times, unpack(oldest))
end
local function dropOldRuns()
  local count, old = redis.call('ZCARD', runs), redis.call('ZCOUNT', runs, '-inf', '(' .. ARGV[2])
  local excess, forced = math.max(old, count - maxRuns), math.max(old, count - ceiling)
  if excess <= 0 then return {0, 0} end
  local oldest = redis.call('ZRANGE', runs, 0, math.min(excess, maxDropped) - 1, 'WITHSCORES')
  local hasUncopied, dropped, lost = redis.call('EXISTS', uncopied) == 1, {}, 0
  for at = 1, #oldest, 2 do
    local name = hasUncopied and uncopiedName(oldest[at], oldest[at + 1])
    if name and redis.call('SISMEMBER', uncopied, name) == 1 then
      if #dropped >= forced then break end
      redis.call('SREM', uncopied, name)
      if maxExtraRuns > 0 then lost = lost + 1 end
    end
    dropped[#dropped + 1] = oldest[at]
  end
  if #dropped == 0 then return {0, 0} end
  redis.call('ZREM', runs, unpack(dropped))
  redis.call('HDEL', summaries, unpack(dropped))
  redis.call('HDEL', details, unpack(dropped))
  if lost > 0 then
    redis.call('INCRBY', lostRuns, lost)
    redis.call('EXPIRE', lostRuns, ARGV[7])
  end
  return {#dropped, lost}
end
for at = 8, #ARGV, 8 do
  local uid, ended, summary, detail, shape, text, copied, keepsRecord = unpack(ARGV, at, at + 7)
  local endedBefore = redis.call('ZSCORE', runs, uid)
  local deletedAt = endedBefore and tonumber(redis.call('HGET', summaries, uid))
  local isDeleted = deletedAt and tonumber(ended) <= deletedAt
  if not (isDeleted or (endedBefore and keepsRecord == '1')) then
    redis.call('ZADD', runs, ended, uid)
    redis.call('HSET', summaries, uid, summary)
    redis.call('HSET', details, uid, detail)
    if shape ~= '' then addTimes(uid, ended, shape, text) end
    if endedBefore then redis.call('SREM', uncopied, uncopiedName(uid, endedBefore)) end
    if copied ~= '' then redis.call('SADD', uncopied, copied) end
  end
end
local reply = dropOldRuns()
for at = 1, 6 do redis.call('EXPIRE', KEYS[at], ARGV[3]) end
return reply
