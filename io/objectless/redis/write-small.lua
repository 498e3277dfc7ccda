-- One write of all small runs of a connection: `SmallWrite` in `small-run-store.ts`. A script that fails midway keeps what
-- it has written, so every check comes before the first write.
--
-- ARGV[1] is the request as JSON (`small-arguments.ts`). Then follow
--   for each add     name, uid, its 48 bits, head, spec, state, the canvas that is kept apart or ''
--   for each change  name, state
--   for each end     name, uid, its 48 bits, head, when it expires (ms), '1' if it is owed a Workflow, rev, begunAtMs,
--                    slots in hex
--   the messages, list after list
-- Returns {'Outdated'}, {'Unsendable', indexes of lists…} or {'Written', a verdict for each add…}.
--include keys.lua
local request = cjson.decode(ARGV[1])
local now, prefix, afterlife = request.now, request.prefix, request.afterlife
local firstChange = 2 + request.adds * 7
local firstEnd = firstChange + request.changes * 2
local firstMessage = firstEnd + request.ends * 9
local answer = {'Written'}

local function verdictOf(name, uid, run48)
  local known = redis.call('HGET', uids, name)
  if known then return known == uid and redis.call('HEXISTS', states, name) == 1 and 'Added' or 'Taken' end
  if redis.call('ZSCORE', taken, name) or redis.call('EXISTS', prefix .. 'arp:r:' .. uid .. ':h') == 1 then return 'Taken' end
  local registry = prefix .. 'arp:runs:' .. tonumber(string.sub(run48, 1, 2), 16)
  local owner = redis.call('HGET', registry, run48) or redis.call('GET', prefix .. 'arp:e:' .. run48)
  return (not owner or owner == uid) and 'Added' or 'Crowded', true
end

local stands = redis.call('GET', smallRevision) or ''
if stands == request.to then
  for at = 2, firstChange - 1, 7 do
    local verdict, isNew = verdictOf(ARGV[at], ARGV[at + 1], ARGV[at + 2])
    answer[#answer + 1] = isNew and 'Crowded' or verdict
  end
  return answer
end
if request.from and stands ~= request.from then return {'Outdated'} end
local names = {}
for at = firstChange, firstEnd - 1, 2 do names[#names + 1] = ARGV[at] end
for at = firstEnd, firstMessage - 1, 9 do names[#names + 1] = ARGV[at] end
for _, state in ipairs(#names > 0 and redis.call('HMGET', states, unpack(names)) or {}) do
  if not state then return {'Outdated'} end
end
local db, unsendable = request.db, {'Unsendable'}
local function choose(wanted)
  if wanted ~= db then redis.call('SELECT', wanted) db = wanted end
end
for index, to in ipairs(request.lists) do
  choose(to.db)
  if not (tonumber(redis.pcall('LLEN', to.list)) and tonumber(redis.pcall('LLEN', to.bell))) then
    unsendable[#unsendable + 1] = index - 1
  end
end
choose(request.db)
if #unsendable > 1 then return unsendable end

redis.call('SET', smallRevision, request.to)
for at = 2, firstChange - 1, 7 do
  local name, uid, run48, head, spec, state, canvas = unpack(ARGV, at, at + 6)
  local verdict, isNew = verdictOf(name, uid, run48)
  answer[#answer + 1] = verdict
  if verdict == 'Added' then redis.call('HSET', states, name, state) end
  if verdict == 'Added' and isNew then
    grown = grown + #head + #spec + #canvas
    redis.call('HSET', heads, name, head)
    redis.call('HSET', specs, name, spec)
    redis.call('HSET', uids, name, uid)
    if canvas ~= '' then redis.call('HSET', apart, uid, canvas) end
    redis.call('ZADD', small, now, name)
    redis.call('SET', prefix .. 'arp:e:' .. run48, uid, 'EX', afterlife)
  end
end
if request.changes > 0 then redis.call('HSET', states, unpack(ARGV, firstChange, firstEnd - 1)) end

local function bytesOf(hex)
  local words = {}
  for at = 1, #hex, 8 do words[#words + 1] = struct.pack('>I4', tonumber(string.sub(hex, at, at + 7), 16)) end
  return table.concat(words)
end
local ended, endedNow, expiries = {}, {}, {}
for at = firstEnd, firstMessage - 1, 9 do
  local name, uid, run48, head, expiresAt, isOwed, rev, begunAt, slots = unpack(ARGV, at, at + 8)
  local run, count = prefix .. 'arp:r:' .. uid, #ended
  put(heads, name, head)
  if isOwed ~= '' then redis.call('ZADD', owed, now, name) end
  redis.call('HSET', run .. ':h', 'uid', uid, 'run48', run48, 'rev', rev, 'round', '0', 'roundsAt', '', 'retried', '0',
    'planVersion', request.planVersion, 'digest', '', 'cancelled', '', 'begunAtMs', begunAt)
  redis.call('EXPIRE', run .. ':h', afterlife)
  redis.call('SET', run .. ':s', bytesOf(slots), 'EX', afterlife)
  -- Its 48 bits stay taken for as long as Celery keeps results. A week of small runs would fill Redis.
  redis.call('SET', prefix .. 'arp:e:' .. run48, uid, 'EX', '86400')
  ended[count + 1] = name
  endedNow[count * 2 + 1], endedNow[count * 2 + 2] = now, name
  expiries[count * 2 + 1], expiries[count * 2 + 2] = expiresAt, name
end
if #ended > 0 then
  redis.call('HDEL', states, unpack(ended))
  redis.call('ZREM', small, unpack(ended))
  redis.call('ZADD', succeeded, unpack(endedNow))
  redis.call('ZADD', taken, unpack(endedNow))
  redis.call('ZADD', expiry, unpack(expiries))
end

for _, entry in ipairs(request.ledger) do
  local queue, held = entry[1], entry[2]
  for _, place in ipairs({{smallLedger, queue}, {prefix .. 'arp:q:0:' .. queue, small}}) do
    if held == '0' then redis.call('HDEL', place[1], place[2]) else redis.call('HSET', place[1], place[2], held) end
  end
end
if request.adds + request.ends > 0 or not request.from then finish(request.mostNames, request.oldestName) end

local at = firstMessage
for _, to in ipairs(request.lists) do
  choose(to.db)
  redis.call(to.goesFirst and 'RPUSH' or 'LPUSH', to.list, unpack(ARGV, at, at + to.count - 1))
  redis.call('LPUSH', to.bell, '1')
  redis.call('LTRIM', to.bell, 0, BELL_BYTES - 1)
  at = at + to.count
end
return answer
