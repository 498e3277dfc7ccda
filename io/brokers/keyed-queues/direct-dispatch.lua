-- Part of `open-key-queues.lua`: dispatches messages straight from a queue's Redis list while nothing is parked.
-- Parking a message and taking it out again in the same claim would cost a dozen commands. So the claim keeps the
-- per-key queues and the round-robin in Lua tables, and parks only the messages that it leaves. The worker gets the
-- same messages in the same order either way, and Redis has the same permits afterwards.
--
-- The messages stay in their list until the claim has recorded them, so an error in the script loses none.

-- Uses `store` (`store.lua`), `encodings` (`key-encodings.lua`), `roundRobin` (`round-robin.lua`) and `dedup`
-- (`unique.lua`).
local function openDirectDispatch(store, encodings, roundRobin, dedup)
  -- While `isOpen`, nothing is parked. `trimList` removes the messages that were added here from their list.
  local direct = {isOpen = false, trimList = function() end}
  local entries, keyQueueOf, hasId, hasCall = {}, {}, {}, {}
  -- The round-robin entries in the order in which they are served, and the number of messages that were taken.
  local turns, taken = {}, 0

  function direct.open()
    direct.isOpen = not store.mayRefuseMidway
      and redis.call('EXISTS', store.textsKey, roundRobin.newcomersKey, roundRobin.rotationKey, dedup.endedKey) == 0
  end

  -- Parks the messages that were not taken. Their keys keep their positions in the round-robin.
  function direct.close()
    if not direct.isOpen then return end
    direct.isOpen = false
    for at = taken + 1, #turns do redis.call('ZADD', turns[at].set, store.digits(turns[at].score), turns[at].key) end
    for _, entry in ipairs(entries) do
      if not entry.isTaken then entry.park() end
    end
    direct.trimList()
  end

  function direct.finish()
    if taken < #entries then direct.close() elseif direct.isOpen then direct.trimList() end
  end

  -- A message must find the earlier ones in Redis that have its id, are an equal call, or encode its key differently.
  function direct.closeIfRelated(id, key, callNames)
    if direct.isOpen and (hasId[id] or keyQueueOf[encodings.otherEncodingOf(key)]) then direct.close() end
    for _, name in ipairs(direct.isOpen and callNames or {}) do
      if hasCall[name] then direct.close() end
    end
  end

  local function joinRoundRobin(set, entry)
    if roundRobin.isHeldBack(entry.key) then return false end
    turns[#turns + 1] = {set = set, key = entry.key, score = roundRobin.nextScore(entry.score)}
    return true
  end

  -- Adds an entry, whose function `park` is called if it is not taken. Returns false if its key may start no task.
  function direct.add(entry, id)
    local keyQueue = keyQueueOf[entry.key]
    if not (keyQueue or joinRoundRobin(roundRobin.newcomersKey, entry)) then return false end
    keyQueueOf[entry.key], entries[#entries + 1], hasId[id], hasCall[entry.call or ''] = keyQueue or {}, entry, true, true
    table.insert(keyQueueOf[entry.key], entry)
    return true
  end

  -- Returns the entry that is dispatched next. Nil if there is none.
  function direct.nextEntry() return turns[taken + 1] and keyQueueOf[turns[taken + 1].key][1] end

  -- Takes that entry, and gives it a permit.
  function direct.take(worker, tag)
    taken = taken + 1
    local keyQueue = keyQueueOf[turns[taken].key]
    local entry = table.remove(keyQueue, 1)
    entry.isTaken = true
    roundRobin.advanceRound(turns[taken].score)
    roundRobin.recordStart(entry, worker, tag)
    if keyQueue[1] then joinRoundRobin(roundRobin.rotationKey, keyQueue[1]) end
  end

  return direct
end
