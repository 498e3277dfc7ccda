-- Part of `claim.lua`: tells a worker how to wait for its next message. A message wakes every client that blocks on its
-- list, so only a few of the idle workers with the same lists do that: the watchers. The others are on standby. They
-- pop from the standby list, where each entry wakes only one of them. All workers also poll, so none of these keys is
-- needed to find a message.

local MAX_WATCHERS = 4
-- The set of watchers expires as a whole, which removes dead workers. Idle workers claim more often than this.
local WATCHERS_TTL_SECONDS = 15
-- How many workers on standby a claim wakes if it leaves messages. A burst reaches a thousand workers in six rounds.
local WAKES_FOR_BACKLOG = 3
local IN_USE_TTL_SECONDS = 3600

local function watchersKey()
  local names = {unpack(request.queues)}
  table.sort(names)
  return worker.lists .. 'WATCHERS_KEY' .. redis.sha1hex(cjson.encode({names, request.steps, request.defaultStep}))
end

local function markInUse(list)
  local step = request.steps[math.floor(list.number / #queues) + 1]
  if step == request.defaultStep then return end
  addFact('inUse', list.queue.name .. step)
  redis.call('SET', worker.lists .. 'LIST_IN_USE_KEY' .. list.queue.name .. step, '', 'EX', IN_USE_TTL_SECONDS)
end

local function readListsInUse()
  local names, keys = {}, {}
  for _, step in ipairs(request.steps) do
    for _, name in ipairs(step ~= request.defaultStep and request.queues or {}) do
      names[#names + 1], keys[#keys + 1] = name .. step, worker.lists .. 'LIST_IN_USE_KEY' .. name .. step
    end
  end
  for at, mark in ipairs(#keys > 0 and redis.call('MGET', unpack(keys)) or {}) do
    if mark then addFact('inUse', names[at]) end
  end
end

local function watchOrStandBy()
  local key = watchersKey()
  local watchers = redis.call('SMEMBERS', key)
  facts.watchers = key
  for _, watcher in ipairs(watchers) do
    if watcher == worker.tagHead then return end
  end
  -- A worker that has just got a task leaves the place to the successor that is on its way, or the same few workers
  -- would get all messages. An unread entry shows that nobody is on standby.
  local mayJoin = runningCount == 0 or request.wasIdle or #watchers == 0
  if #watchers < MAX_WATCHERS and (mayJoin or redis.call('EXISTS', key .. ':standby') == 1) then
    redis.call('SADD', key, worker.tagHead)
    if #watchers == 0 then redis.call('EXPIRE', key, WATCHERS_TTL_SECONDS) end
  else
    -- The standby list's entries are outdated, since no message waits.
    redis.call('DEL', key .. ':standby')
    facts.standby = key .. ':standby'
  end
end

-- This worker may have no free slot now, so another takes its place.
local function wakeSuccessors()
  local key = watchersKey()
  redis.call('SREM', key, worker.tagHead)
  for _ = 1, facts.hasMore and WAKES_FOR_BACKLOG or 1 do wakeWorker(key .. ':standby', WATCHERS_TTL_SECONDS) end
end

-- `pcall`, because the server may refuse writes or one of these commands. The worker then watches its lists.
if taken == 0 and not facts.rests and not facts.leavesSome then
  facts.isIdle = true
  pcall(readListsInUse)
  pcall(watchOrStandBy)
else
  if taken > 0 then pcall(eachList, markInUse) end
  if request.wasIdle then pcall(wakeSuccessors) end
end
