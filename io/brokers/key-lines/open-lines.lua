-- The lines of a queue with `perKey` or `unique`: its messages leave its lists, and wait here by key. The scripts that
-- take messages include this file, and so do those of the operator. `core/traffic/key-rules.ts` has the rules.
--
-- The keys, after `BrokerKeys.lines`:
--   state        a hash of numbers and settings: see `openLines`
--   texts        a hash: a message's mark → the JSON `[key, list ending, attempt, call]`, a line break, and its text.
--                The mark is the message's id, unless another message here has that too
--   namesakes    a sorted set in the order of text: the other marks, which are `<id>\n<number>`
--   order        a sorted set: all marks by their score, which is `rank * RANK + number of arrival`
--   line$<key>   a sorted set: the marks that wait for nothing but their key's turn
--   parker       names who moves the messages of RabbitMQ here. It expires by itself
--   newcomers, turns, full, later, started, running, taken, workers, places$<worker>   see `turns.lua`
--   calls, timers, merged$<number>, ended, outcomes                                    see `unique.lua`
--   families, family$<name>                                                            see `families.lua`
--   separated                                                                          see `find-group.lua`
--   aside                                                                              see `aside.lua`
-- A key is `=` and its text, the empty text for messages without one, or `?` for those that cannot be read.
-- The set `BrokerKeys.linedQueues` has the queues for which any of this exists.

--include ../redis/ring.lua
--include ../../redis/bounded-writes.lua

-- Whether a text of `rulesText` has rules by key.
local function hasKeyRules(rule) return rule and string.find(rule, '{', 1, true) ~= nil end

-- Without rules by key, the lines only return their messages. Call `close` last. A queue without lines pays for none of
-- the functions in here.
local function openLines(prefix, queue, rule, time)
  local base, call, format = prefix .. 'LINES_KEY' .. queue .. '$', redis.call, string.format
  local texts, order, namesakes = base .. 'texts', base .. 'order', base .. 'namesakes'
  local nowUs = time[1] * 1000000 + time[2]
  local now = math.floor(nowUs / 1000)
  local RANK, NO_KEY, UNREADABLE = 2 ^ 44, '', '?'
  local function digits(number) return format('%d', number) end

  local paused, most, every, mostBytes, sortingText = string.match(rule or '', '^%d+ %d+ %d+ %d+ %d+ (%d) (%d+) (%d+) (%d+) (.*})')
  most, every = tonumber(most or 0), tonumber(every or 0)
  -- A 0 after the JSON means that the queue is paused only for workers of 0.4.0 (`rulesText`).
  local lines = {base = base, isPaused = paused == '1' and string.byte(rule, -1) ~= 48}

  -- sorting      the digest of the rules by which the messages here were sorted; empty while they return to the lists
  -- limits       the limits by which keys were found to be `full` or due `later`
  -- number       the latest number of a message or a turn
  -- roundEnd     see `turns.lua`. For a rank above 0 that rank follows the name
  -- bytes        of all texts
  -- lined        how many marks are in the lines of keys
  -- merged       how often a message was merged. It never falls
  -- mergedSince  see `unique.lua`
  -- maxPriority  of the queue on RabbitMQ, as a parker has found it (`park.lua`)
  -- keyed        how many messages a rule with a key has read since the rules changed, and `missingKey` how many lacked it
  -- checkedAt    the millisecond at which families were last checked
  local fields = {
    'sorting', 'limits', 'number', 'roundEnd', 'bytes', 'lined', 'merged', 'mergedSince', 'maxPriority', 'keyed', 'missingKey',
    'checkedAt',
  }
  local state, stored = {}, call('HMGET', base .. 'state', unpack(fields))
  for at, name in ipairs(fields) do
    stored[at] = at <= 2 and (stored[at] or '') or tonumber(stored[at] or 0)
    state[name] = stored[at]
  end
  local function readField(name)
    state[name] = tonumber(call('HGET', base .. 'state', name) or 0)
    fields[#fields + 1], stored[#stored + 1] = name, state[name]
    return state[name]
  end
  local function nextNumber()
    state.number = state.number + 1
    return state.number
  end

  -- A command for many arguments costs far less than one for each. This stands in for `call` where nobody needs the
  -- effect before `sendWrites`. Lua can pass only some thousands of arguments at once.
  local writes = {}
  local function callLater(command, key, field, value)
    local write = writes[key]
    if not write or write[1] ~= command or #write > 1000 then
      write = {command, key}
      writes[key], writes[#writes + 1] = write, write
    end
    write[#write + 1] = field
    write[#write + 1] = value
  end
  local function sendWrites()
    for _, write in ipairs(writes) do call(unpack(write)) end
    writes = {}
  end

  -- Nil if there is no such message.
  local function entryOf(mark)
    local entry = call('HGET', texts, mark)
    if not entry then return end
    local at = string.find(entry, '\n', 1, true)
    local head = cjson.decode(string.sub(entry, 1, at - 1))
    return {mark = mark, key = head[1], ending = head[2], attempt = head[3], call = head[4], text = string.sub(entry, at + 1)}
  end

  -- Gives the entry its mark. It needs a `score`.
  local function keep(entry, id)
    local value = cjson.encode({entry.key, entry.ending, entry.attempt, entry.call}) .. '\n' .. entry.text
    entry.mark = id
    while call('HSETNX', texts, entry.mark, value) == 0 do entry.mark = id .. format('\n%014d', nextNumber()) end
    if entry.mark ~= id then call('ZADD', namesakes, '0', entry.mark) end
    call('ZADD', order, digits(entry.score), entry.mark)
    state.bytes = state.bytes + #entry.text
  end

  local function forget(entry, write)
    write = write or call
    write('HDEL', texts, entry.mark)
    write('ZREM', order, entry.mark)
    if string.find(entry.mark, '\n', 1, true) then call('ZREM', namesakes, entry.mark) end
    state.bytes = state.bytes - #entry.text
  end

  -- So many marks at most of the messages with this id. Namesakes come first, and of these the newest.
  function lines.marksOf(id, mostMarks)
    local marks = call('ZREVRANGEBYLEX', namesakes, '(' .. id .. '\v', '[' .. id .. '\n', 'LIMIT', 0, mostMarks)
    if #marks < mostMarks and call('HEXISTS', texts, id) == 1 then marks[#marks + 1] = id end
    return marks
  end

--include read-message.lua
--include key-spellings.lua
--include application-headers.lua
--include turns.lua
--include families.lua
--include unique.lua
--include find-group.lua
--include running-survivor.lua
--include aside.lua
--include sort.lua
--include hand-out.lua

  function lines.count() return call('HLEN', texts) end
  function lines.hasRoom() return state.bytes < tonumber(mostBytes or 0) end
  function lines.room() return math.max(0, tonumber(mostBytes or 0) - state.bytes) end
  -- Whether a worker should move messages here from RabbitMQ.
  lines.parkerKey = base .. 'parker'
  function lines.needsParker() return lines.hasRoom() and not lines.hasWorkLeft and call('EXISTS', lines.parkerKey) == 0 end
  lines.state, lines.entryOf = state, entryOf

  function lines.close()
    local changes = {}
    for at, name in ipairs(fields) do
      if state[name] ~= stored[at] then
        changes[#changes + 1] = name
        changes[#changes + 1] = at <= 2 and state[name] or digits(state[name])
        stored[at] = state[name]
      end
    end
    if #changes > 0 and not lines.isRemoved then call('HSET', base .. 'state', unpack(changes)) end
  end

  return lines
end
