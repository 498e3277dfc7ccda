-- The part of `open-lines.lua` that lets keys take turns, and keeps their limits.
--
-- A key with messages in its line has a seat in one of four sorted sets. A seat may outlast its reason, so whoever takes
-- one looks again.
--   newcomers   its line was empty before; by the rank of its first message and the number of its turn
--   turns       the same, if it has been served or had to wait
--   full        it has `maxInFlight` tasks at workers
--   later       by the millisecond at which its rate lets the next task begin
-- In a round each key is served once, newcomers first. The round has the seats up to the number `roundEnd` of its rank. So
-- a quiet key need not wait for a loud one that was just served, and no stream of new keys starves an old one.
--
--   started          a sorted set: the microsecond of each key's latest start, while that holds back the next
--   running          a hash: the number of places by key
--   places$<worker>  a hash: a tag → the JSON `[key, attempt, call]`. A worker is `<book>\n<head of its tags>`
--   workers          a sorted set of those with places, by the time when these were checked
--   taken            a hash: `<id>.<retries>` → the lines score, start, worker and tag. A message that comes back keeps its score
-- A place counts while the book has its tag, so no crash leaves one occupied.

-- A worker's own places are checked whenever it asks, those of others so often, and of so many workers in one call.
local CHECK_MS, CHECKED_WORKERS = 200, 20
-- One call forgets so many starts at most. A higher rate outdates those of all keys at once.
local FORGOTTEN_STARTS = 5000

local newcomers, turns, full, later = base .. 'newcomers', base .. 'turns', base .. 'full', base .. 'later'
local started, running, taken, workers = base .. 'started', base .. 'running', base .. 'taken', base .. 'workers'
local function lineOf(key) return base .. 'line$' .. key end
local function rankOf(score) return math.floor(score / RANK) end

local function firstIn(set)
  local first = call('ZRANGE', set, '0', '0', 'WITHSCORES')
  return first[1], tonumber(first[2])
end

-- Both spellings of a key share its permits and its rate. Also returns whether the other spelling holds a permit.
local function runningOf(key)
  local other = otherSpellingOf(key)
  local counts = call('HMGET', running, key, other or key)
  return (counts[1] or 0) + (other and counts[2] or 0), other and counts[2]
end

local function lastStartOf(key)
  local starts = call('ZMSCORE', started, key, otherSpellingOf(key) or key)
  return math.max(tonumber(starts[1]) or 0, tonumber(starts[2]) or 0)
end

lines.runningOf, lines.lastStartOf = runningOf, lastStartOf

-- A message joins the waiting messages of the other spelling, so that the order within its key holds.
local function spellingInUse(key)
  local other = otherSpellingOf(key)
  return other and call('EXISTS', lineOf(other)) == 1 and call('EXISTS', lineOf(key)) == 0 and other or key
end

local function freePlacesOf(key)
  if most == 0 or key == NO_KEY then return math.huge end
  return most - runningOf(key)
end

-- As `nextStart` in `queue-rules.lua`: a fast rate allows a short burst, because workers look only now and then.
local burstUs = every > 0 and (math.max(1, math.floor(CATCH_UP_MS * 1000 / every)) - 1) * every or 0
local function nextStartOf(key)
  if every == 0 or key == NO_KEY then return 0 end
  return math.max(lastStartOf(key) + every, nowUs - burstUs)
end

-- Seats a key that may not begin a task now, and says whether it did.
local function isHeldBack(key)
  if freePlacesOf(key) <= 0 then
    -- A released permit wakes only its own spelling, so the other one polls.
    if otherSpellingOf(key) and select(2, runningOf(key)) then return call('ZADD', later, digits(now + CHECK_MS), key) end
    return call('ZADD', full, '0', key)
  end
  local startUs = nextStartOf(key)
  return startUs > nowUs and call('ZADD', later, digits(math.ceil(startUs / 1000)), key)
end

-- `score` is that of the key's first message.
local function seat(set, key, score)
  if not isHeldBack(key) then call('ZADD', set, 'LT', digits(rankOf(score) * RANK + nextNumber()), key) end
end

local function seatAgain(key)
  local _, score = firstIn(lineOf(key))
  if score and not call('ZSCORE', newcomers, key) then seat(turns, key, score) end
end

-- A message that a worker could not finish goes before all others of its rank.
local function lineUp(key, mark, score, isBack)
  local _, firstScore = firstIn(lineOf(key))
  state.lined = state.lined + call('ZADD', lineOf(key), digits(score), mark)
  if isBack then
    call('ZREM', turns, key)
    call('ZADD', newcomers, 'LT', digits(rankOf(math.min(score, firstScore or score)) * RANK), key)
  elseif not firstScore or rankOf(score) < rankOf(firstScore) then
    seat(call('ZSCORE', turns, key) and turns or newcomers, key, score)
  end
end

-- The key keeps its seat, because its next message may follow at once.
local function leaveLine(key, mark) state.lined = state.lined - call('ZREM', lineOf(key), mark) end

local function unseatIfEmpty(key)
  if call('EXISTS', lineOf(key)) == 1 then return end
  for _, set in ipairs({newcomers, turns, full, later}) do call('ZREM', set, key) end
end

-- Also returns the field of `state` in which the round of this seat's rank ends.
local function isInRound(score)
  local name = score < RANK and 'roundEnd' or 'roundEnd' .. digits(rankOf(score))
  return score % RANK <= (state[name] or readField(name)), name
end

-- The seat that is served next: its set, key and score.
local function nextSeat()
  local newKey, newScore = firstIn(newcomers)
  local oldKey, oldScore = firstIn(turns)
  if not newKey then return oldKey and turns, oldKey, oldScore end
  if oldKey then
    local newRank, oldRank = rankOf(newScore), rankOf(oldScore)
    local onlyOldIsDue = oldRank == newRank and not isInRound(newScore) and isInRound(oldScore)
    if oldRank < newRank or onlyOldIsDue then return turns, oldKey, oldScore end
  end
  return newcomers, newKey, newScore
end

local function noteStart(entry, worker, tag)
  local key = entry.key
  callLater('HSET', base .. 'places$' .. worker, tag, cjson.encode({key, entry.attempt, entry.call}))
  call('HINCRBY', running, key, '1')
  local startUs = nextStartOf(key)
  if entry.attempt ~= '' then callLater('HSET', taken, entry.attempt, format('%d\n%d\n', entry.score, startUs) .. worker .. '\n' .. tag) end
  if startUs > 0 then call('ZADD', started, digits(startUs), key) end
  if lines.notedWorker ~= worker then call('ZADD', workers, digits(now), worker) end
  lines.notedWorker = worker
end

-- For a task that has not begun. After a later start of its key it is too late: two tasks would begin too close together.
local function giveStartBack(key, startUs)
  if every == 0 or tonumber(call('ZSCORE', started, key)) ~= startUs then return end
  call('ZADD', started, digits(startUs - every), key)
  call('ZADD', later, 'XX', '0', key)
end

-- A Celery worker that acknowledges a message before its task begins keeps the tag in a set that expires with its lease.
local function isHeld(book, tag)
  return call('HEXISTS', book, tag) == 1 or call('SISMEMBER', prefix .. 'EARLY_TAGS_KEY' .. book, tag) == 1
end

-- The workers whose places are to be checked in this call, because a message has come back from them.
local returners = {}
local function checkSoon(worker)
  if not returners[worker] then returners[worker], returners[#returners + 1] = true, worker end
end

local function scoreIfBack(attempt)
  local score, startUs, worker, book, tag = string.match(call('HGET', taken, attempt) or '', '^(%d+)\n(%d+)\n(([^\n]*)\n[^\n]*)\n(.*)')
  if not score or isHeld(book, tag) then return end
  checkSoon(worker)
  return tonumber(score), tag, tonumber(startUs)
end

-- Frees the places of a worker whose messages have left its book. Calls `left` for those of unique tasks.
local function checkPlaces(worker, left)
  local book, places = string.match(worker, '^[^\n]*'), base .. 'places$' .. worker
  local all, count = call('HGETALL', places), 0
  local hasEarly = all[1] and call('EXISTS', prefix .. 'EARLY_TAGS_KEY' .. book) == 1
  for at = 1, #all, 2 do
    local tag = all[at]
    if hasEarly and isHeld(book, tag) or not hasEarly and call('HEXISTS', book, tag) == 1 then
      count = count + 1
    else
      local key, attempt, name = unpack(cjson.decode(all[at + 1]))
      callLater('HDEL', places, tag)
      callLater('HDEL', taken, attempt)
      if call('HINCRBY', running, key, '-1') <= 0 then callLater('HDEL', running, key) end
      if most > 0 and call('ZREM', full, key) == 1 then seatAgain(key) end
      if name then left(name, book, tag) end
    end
  end
  sendWrites()
  if count > 0 then call('ZADD', workers, digits(now), worker) else call('ZREM', workers, worker) end
end

local function freePlaces(left)
  if lines.worker then checkSoon(lines.worker) end
  for _, worker in ipairs(returners) do checkPlaces(worker, left) end
  for _, worker in ipairs(call('ZRANGEBYSCORE', workers, '-inf', digits(now - CHECK_MS), 'LIMIT', 0, CHECKED_WORKERS)) do
    checkPlaces(worker, left)
  end
end

-- Seats the keys whose time has come, or whose limits have changed.
local function seatDue(mostKeys)
  local limits = most .. ' ' .. digits(every)
  if state.limits ~= limits then
    allowBoundedWrites(texts)
    call('ZUNIONSTORE', later, 2, later, full, 'WEIGHTS', 0, 0)
    call('DEL', full)
    if every == 0 then call('UNLINK', started) end
    state.limits = limits
  end
  for _, key in ipairs(call('ZRANGEBYSCORE', later, '-inf', digits(now), 'LIMIT', 0, mostKeys)) do
    call('ZREM', later, key)
    seatAgain(key)
  end
  local outdated = every > 0 and call('ZCOUNT', started, '-inf', digits(nowUs - every - burstUs)) or 0
  if outdated > 0 then call('ZREMRANGEBYRANK', started, 0, math.min(outdated, FORGOTTEN_STARTS) - 1) end
end
