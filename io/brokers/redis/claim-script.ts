import { queueRulesLua, ringLua } from '../lua-scripts.ts';

/**
 * A busy worker that makes room for a suspect has to repeat this within that time. After that another worker may do it.
 */
const MAKE_ROOM_MS = 10_000;
/** How many messages of one list are skipped to reach those behind them. */
const MOST_PASSED_OVER = 100;
/**
 * Skipping messages makes the server copy them. For each so many skipped bytes, the list is closed to busy workers for
 * one millisecond.
 */
const PASSED_BYTES_A_MS = 16_384;
const LONGEST_CLOSED_MS = 10_000;

/**
 * Claims messages and records them in kombu's keys `unacked` and `unacked_index` in one step, so no crash can lose one.
 * A message that is not a JSON object is recorded as a string, so that Celery workers that read `unacked` always find
 * JSON. Afterwards the bell of each queue, the list that wakes idle workers, is cleared. If the queue still has
 * messages, the bell rings again for the next idle worker.
 *
 * Suspects of a death (`core/celery/suspicion.ts`) come first, but only a worker with few enough tasks gets one. If all
 * workers are busy, one of them makes room: it takes nothing else until the suspect fits or another worker has it. The
 * others skip the suspect. If that made the server copy much, the list is closed to busy workers for a moment.
 *
 * A score is in whole seconds: Redis would parse every fraction in a small sorted set for each member that it adds.
 *
 * From a queue with rules (`traffic-script.ts`) only as much is taken as they allow.
 *
 * KEYS: unacked, unacked_index, the marks, the key that makes this pod rest, the deaths under investigation, the rules,
 * the lists in the order of taking. ARGV: most, tag head, first number, number of tasks that this worker runs, then for
 * each list its queue and its bell.
 *
 * Returns five values, or nothing while the pod rests:
 * - for each message the number of its list and its text. Lists count from 0 up, or from -1 down if the message is
 *   marked.
 * - for each suspect its place among the messages, counted from 0, its death, and how many tasks may run at once.
 * - 1 if there were messages that this worker may not take; 2 if it makes room for one of them.
 * - for each queue with rules how many tasks may still be taken now, and if none, after how many milliseconds to look.
 * - the weight of each queue that has one.
 */
export const claimScript = `${ringLua}${queueRulesLua}
local most, head, number, busy = tonumber(ARGV[1]), ARGV[2], tonumber(ARGV[3]), tonumber(ARGV[4])
local time = redis.call('TIME')
local answer, suspects, n, scores, books = {}, {}, 0, {}, {}
local room, leaves, closed = math.huge, 0, {}
local isPlain = redis.call('EXISTS', KEYS[3], KEYS[4], KEYS[5], KEYS[6]) == 0
local function has(key) return not isPlain and redis.call('EXISTS', key) == 1 end
local hasMarks, rests, hasDeaths, hasRules = has(KEYS[3]), has(KEYS[4]), has(KEYS[5]), has(KEYS[6])
local entered = 0
local starts, started, ruled, taken = {}, {}, {}, {}
if rests then most = 0 end
local function marked(text)
  local at = string.find(text, '"id":', 1, true)
  local id = at and string.match(text, '^"id":%s*"([^"]*)"', at)
  return id and redis.call('ZSCORE', KEYS[3], id)
end
local function suspicion(text)
  local at = hasDeaths and string.find(text, '"arpeggio_suspect":', 1, true)
  if not at then return end
  local death, atOnce = string.match(text, '^"arpeggio_suspect":%s*%[%d+,%s*"([^"]*)",%s*(%d+)%]', at)
  if death and redis.call('HEXISTS', KEYS[5], death) == 1 then return death, tonumber(atOnce) end
end
local function makesRoom(death)
  local key = KEYS[5] .. ':' .. death
  local set = redis.pcall('SET', key, head, 'NX', 'PX', ${MAKE_ROOM_MS})
  if set and set.ok then return true end
  return redis.call('GET', key) == head and redis.call('PEXPIRE', key, ${MAKE_ROOM_MS}) == 1
end
local function close(i, death, bytes)
  local forMs = math.min(math.floor(bytes / ${PASSED_BYTES_A_MS}), ${LONGEST_CLOSED_MS})
  if death and forMs > 0 then redis.pcall('SET', KEYS[5] .. ':in:' .. KEYS[i], death, 'PX', forMs) end
end
local function closedBy(i)
  local death = busy > 0 and redis.call('GET', KEYS[5] .. ':in:' .. KEYS[i])
  return death and redis.call('HEXISTS', KEYS[5], death) == 1 and death
end
local function queueOf(i) return ARGV[i * 2 - 9] end
local function startsLeft(i)
  if not hasRules then return math.huge end
  local queue = queueOf(i)
  if not starts[queue] then
    starts[queue] = startsOf(KEYS[6], queue, time)
    started[queue] = {}
    ruled[#ruled + 1] = queue
  end
  return starts[queue] - #started[queue]
end
local function enter()
  if entered == 0 then return end
  redis.call('ZADD', KEYS[2], unpack(scores))
  redis.call('HSET', KEYS[1], unpack(books))
  scores, books, entered = {}, {}, 0
end
local byte, format = string.byte, string.format
local function isObject(text)
  if byte(text, 1) == 123 and byte(text, -1) == 125 then return true end
  return string.find(text, '^%s*{') and string.find(text, '}%s*$', -100)
end
local function take(i, queue, entryEnd, text)
  local tag = head .. queue .. format(':%d', number + n)
  scores[entered + 1], scores[entered + 2] = time[1], tag
  books[entered + 1], books[entered + 2] = tag, '[' .. (isObject(text) and text or cjson.encode(text)) .. entryEnd
  if hasRules then started[queue][#started[queue] + 1] = tag end
  taken[queue] = (taken[queue] or 0) + 1
  answer[n * 2 + 1], answer[n * 2 + 2] = hasMarks and marked(text) and 6 - i or i - 7, text
  n, entered = n + 1, entered + 2
  if entered >= 1000 then enter() end
end
local function takeFrom(i)
  local passed, passedBytes = {}, 0
  while n < most and busy + n < room and #passed < ${MOST_PASSED_OVER} and startsLeft(i) > 0 do
    local wanted = math.min(most - n, room - busy - n, startsLeft(i))
    local texts = redis.pcall('RPOP', KEYS[i], wanted)
    if not texts or texts.err then break end
    local queue = queueOf(i)
    local entryEnd = ', "", ' .. cjson.encode(queue) .. ']'
    for at = 1, #texts do
      local text = texts[at]
      local death, atOnce = suspicion(text)
      if busy + n >= room or (death and busy + n >= atOnce) then
        passed[#passed + 1] = text
        passedBytes = passedBytes + #text
      else
        if death then
          room = math.min(room, atOnce)
          for _, value in ipairs({n, death, atOnce}) do suspects[#suspects + 1] = value end
        end
        take(i, queue, entryEnd, text)
      end
    end
    if #texts < wanted then break end
  end
  for at = #passed, 1, -1 do redis.call('RPUSH', KEYS[i], passed[at]) end
  if #passed > 0 then
    leaves = 1
    close(i, suspicion(passed[1]), passedBytes)
  end
end
for i = 7, hasDeaths and most > 0 and #KEYS or 0 do
  local death, atOnce = closedBy(i), 0
  closed[i] = death
  if not death and startsLeft(i) > 0 then
    local front = redis.pcall('LINDEX', KEYS[i], -1)
    if type(front) == 'string' then death, atOnce = suspicion(front) end
    if death and busy + n >= atOnce then close(i, death, #front) end
  end
  if closed[i] then leaves = 1 end
  if death and busy + n < atOnce then
    room = math.min(room, atOnce)
    takeFrom(i)
  elseif death and n == 0 and makesRoom(death) then
    most, leaves = 0, 2
    break
  end
end
for i = 7, #KEYS do
  if n >= most or busy + n >= room then break end
  if not closed[i] then takeFrom(i) end
end
enter()
for queue, count in pairs(taken) do countTaken(KEYS[6], queue, count) end
local left, shut = {}, {}
for _, queue in ipairs(ruled) do
  noteStarts(KEYS[6], queue, time, KEYS[1], started[queue])
  local count, waitMs = startsOf(KEYS[6], queue, time)
  shut[queue] = count <= 0
  if count < math.huge then
    for _, value in ipairs({queue, count, waitMs}) do left[#left + 1] = value end
  end
end
local seen, weights = {}, {}
for i = 7, #KEYS do
  local bell = ARGV[i * 2 - 8]
  if not seen[bell] then
    seen[bell] = 'silent'
    local rule = hasRules and redis.call('HGET', KEYS[6], queueOf(i))
    local weight = rule and string.match(rule, '^%d+ %d+ %d+ (%d+)')
    if weight then
      weights[#weights + 1] = queueOf(i)
      weights[#weights + 1] = weight
    end
    redis.call('DEL', bell)
  end
  if (n >= most or busy + n >= room or leaves > 0) and seen[bell] == 'silent' and not shut[queueOf(i)] and redis.call('TYPE', KEYS[i]).ok == 'list' then
    seen[bell] = 'rung'
    ring(bell)
  end
end
return not rests and {answer, suspects, leaves, left, weights}
`;
