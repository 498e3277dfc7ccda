-- What the scripts of this folder share. The workers of both runtimes call them: `in-flight-recorder.ts`, and
-- `on_rabbitmq/rabbit_record.py` of the launcher.
--
-- A call is `<id>.<retries>#<digest>`: what all copies of a message have in common, and a retry, a replacement or a call
-- with other arguments has not (`call-identity.ts`). Its key says what has become of it, and is all by which a copy is known.
-- It has three lines: one of these, a book, and a tag.
--   Held <ways>     a worker has it, as long as that book has the tag. So what a gone worker left hides no message. The
--                   ways are its `bookReturns` and `resultIsLast`, and `isAwaited` once a copy waits
--   Over <seconds>  its task is over. The key expires after that time
--   Free            its worker has passed it on
--
-- KEYS: the worker's book, a hash of `[message, "", queue]` by tag; and its index, the tags by time.
-- ARGV: two JSON objects, `worker` and `request`, and then the texts of `request.messages`, which are not parsed.
--   worker.prefix          what all keys begin with (`BrokerKeys`)
--   worker.pod             the UID of its pod
--   worker.results         what the keys of results begin with
--   worker.bookReturns     if it dies, its messages come back from its book. Otherwise only RabbitMQ brings them back
--   worker.resultIsLast    it stores a final result only when all else is done
--   worker.runsEqualCalls  a new call runs although an equal one does. Otherwise it counts as a copy
--   worker.olderFormat     see `older-workers.lua`
--   request.now            optional: the time in seconds, for a book that goes by its worker's clock
--   request.messages       each with its `tag` and its `call`, and what the script names

--include ../../../redis/reserve.lua

local book, index = KEYS[1] or '', KEYS[2]
local worker, request = cjson.decode(ARGV[1]), cjson.decode(ARGV[2])
local prefix = worker.prefix

-- The suffix of the tag of a message that RabbitMQ no longer has, in an in-flight record without `bookReturns`
-- (`rabbit-requeue-target.ts`).
local RELEASED = '!'
-- One week. Only the key of a call that nobody ever claims again lasts that long. As a string it needs no formatting.
local HELD_SECONDS = '604800'

local time
local function serverTime()
  time = time or redis.call('TIME')
  return time
end

-- Whole seconds, because Redis would parse every fractional score of a small sorted set for each member that it adds.
local function now() return request.now or serverTime()[1] end

-- Like `redis.call`, but if a full Redis refuses the write, it calls `allow` and retries. So an ordinary task needs no
-- extra command while there is memory.
local function callOrAllow(allow, ...)
  local reply = redis.pcall(...)
  if type(reply) ~= 'table' or not reply.err then return reply end
  allow(book)
  return redis.call(...)
end

local function keyOf(message)
  message.key = message.key or prefix .. 'arp:call:' .. message.call
  return message.key
end

local function stateIn(text)
  if not text then return {} end
  local kind, ways, holderRecord, tag = string.match(text, '^(%a+)([^\n]*)\n([^\n]*)\n(.*)')
  return {isHeld = kind == 'Held', over = kind == 'Over' and tonumber(ways), ways = ways, book = holderRecord, tag = tag}
end

local function says(state, way) return state.isHeld and string.find(state.ways, way, 1, true) end

local function isOwn(state, message) return state.tag == message.tag and state.book == book end

-- Returns where a held call would be requeued from after a death: `Book` for its in-flight record, otherwise
-- `RabbitMQ`. Nil if no worker holds the call.
local function keeperOf(state)
  if not state.isHeld then return nil end
  if redis.call('HEXISTS', state.book, state.tag) == 1 then return says(state, 'bookReturns') and 'Book' or 'RabbitMQ' end
  return redis.call('HEXISTS', state.book, state.tag .. RELEASED) == 1 and 'Book' or nil
end

--include older-workers.lua

local heldHere = 'Held' .. (worker.bookReturns and ' bookReturns' or '') .. (worker.resultIsLast and ' resultIsLast' or '')
  .. '\n' .. book .. '\n'

local function noteHeld(message)
  -- A message that was parked exists only in the in-flight record, no longer in RabbitMQ.
  local isReturned = message.isLined and not worker.bookReturns
  local held = isReturned and string.gsub(heldHere, '^Held', 'Held bookReturns') or heldHere
  redis.call('SET', keyOf(message), held .. message.tag, 'EX', HELD_SECONDS)
  older.noteHeld(message)
end
