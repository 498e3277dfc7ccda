// The short Lua scripts of the Redis broker: publishing, settling a task, renewing a worker's lease, marking withdrawn
// ids, counting messages, and broadcasting remote control commands.
import { withBoundedWrites, withReserve } from '../../redis/full-redis.ts';
import { storeFunction } from '../../results/redis/store-script.ts';
import { MAX_DEAD_LETTERS } from '../broker-keys.ts';
import { reserveLua, wakeWorkerLua } from '../lua-scripts.ts';

/** The approximate memory that Redis needs for a key with an expiry, besides its name and its value. */
export const KEY_OVERHEAD_BYTES = 100;

/**
 * Publishes all messages or none, since a refused caller repeats the whole call. ARGV: for each message its list, its
 * queue's wake-up list and its text.
 */
export const publishScript = withReserve(
  `${wakeWorkerLua}
for i = 1, #ARGV, 3 do
  redis.call('LLEN', ARGV[i])
  redis.call('LLEN', ARGV[i + 1])
end
local rung = {}
for i = 1, #ARGV, 3 do
  redis.call('LPUSH', ARGV[i], ARGV[i + 2])
  rung[ARGV[i + 1]] = true
end
for bell in pairs(rung) do ring(bell) end
return #ARGV / 3
`,
  'ARGV[2]',
);

/**
 * Performs settlements. A script that fails midway keeps what it has written, and a repeated call would push that
 * again. So every list is checked before the first write. A script can change the database, so results in another
 * database of the same server are stored here as well.
 *
 * KEYS: unacked, unacked_index, and the hash of queues that retain failures. ARGV: the broker's database, the results'
 * database (empty if they are stored elsewhere), seconds to live, then four counts, followed by their lists:
 * - messages (list, wake-up list, text)
 * - results (all keys, then all texts)
 * - dead letters (list, text, queue)
 * - tags to acknowledge
 * The queue of a dead letter has the prefix `?` if it is stored only where the queue retains failures, and otherwise
 * `!`.
 */
export const settleScript = `${wakeWorkerLua}${reserveLua}${storeFunction}
local publications, results, dead, tags = tonumber(ARGV[4]), tonumber(ARGV[5]), tonumber(ARGV[6]), tonumber(ARGV[7])
local firstResult = 8 + publications * 3
local firstDead = firstResult + results * 2
for i = 8, firstResult - 1, 3 do
  redis.call('LLEN', ARGV[i])
  redis.call('LLEN', ARGV[i + 1])
end
-- One command for many arguments costs much less than one for each. Lua can pass only some thousands at once.
local function forAll(first, count, command, key)
  local sum, last = 0, first + count - 1
  for from = first, last, 1000 do
    local to = math.min(from + 999, last)
    sum = sum + (key and redis.call(command, key, unpack(ARGV, from, to)) or redis.call(command, unpack(ARGV, from, to)))
  end
  return sum
end
local kept = {}
for i = firstDead, firstDead + dead * 3 - 1, 3 do
  local default = string.sub(ARGV[i + 2], 1, 1) == '!' and ${MAX_DEAD_LETTERS} or 0
  kept[i] = tonumber(redis.call('HGET', KEYS[3], string.sub(ARGV[i + 2], 2)) or default)
  if kept[i] > 0 then redis.call('LLEN', ARGV[i]) end
end
-- Beyond the reserve, a full Redis still takes what is no larger than the messages that it replaces.
local firstTag = firstDead + dead * 3
if firstTag > 8 and not useReserve(KEYS[3]) then
  local growth = 0
  for i = 8, firstTag - 1 do growth = growth + #ARGV[i] end
  for i = firstTag, #ARGV do growth = growth - redis.call('HSTRLEN', KEYS[1], ARGV[i]) end
  if growth + results * ${KEY_OVERHEAD_BYTES} <= 0 then allowBoundedWrites(KEYS[3]) end
end
if results > 0 then
  if ARGV[2] ~= ARGV[1] then redis.call('SELECT', ARGV[2]) end
  local areNew, written = forAll(firstResult, results, 'EXISTS') == 0, {}
  for i = firstResult, areNew and 0 or firstResult + results - 1 do redis.call('STRLEN', ARGV[i]) end
  for i = firstResult, firstResult + results - 1 do
    local key = ARGV[i]
    local write = areNew and not written[key] and put or store
    write(key, ARGV[3], ARGV[i + results])
    written[key] = true
  end
  if ARGV[2] ~= ARGV[1] then redis.call('SELECT', ARGV[1]) end
end
local at, rung = 8, {}
for _ = 1, publications do
  redis.call('LPUSH', ARGV[at], ARGV[at + 2])
  rung[ARGV[at + 1]] = true
  at = at + 3
end
for bell in pairs(rung) do ring(bell) end
at = firstDead
for _ = 1, dead do
  if kept[at] > 0 then
    redis.call('LPUSH', ARGV[at], ARGV[at + 1])
    redis.call('LTRIM', ARGV[at], 0, kept[at] - 1)
  end
  at = at + 3
end
forAll(at, tags, 'ZREM', KEYS[2])
forAll(at, tags, 'HDEL', KEYS[1])
return tags
`;

/**
 * Renews a worker's lease and the scores of its messages. Returns the tags that no longer belong to the worker. Also
 * restores an incarnation counter that was lost with the server's data, so that the next process does not get this
 * one's number. KEYS: lease, unacked, unacked_index, the pod's counter. ARGV: the lease's text, milliseconds to live,
 * the number of the worker process, then the tags.
 */
export const renewScript = withBoundedWrites(`
redis.call('SET', KEYS[1], ARGV[1], 'PX', ARGV[2])
if tonumber(redis.call('GET', KEYS[4]) or '0') < tonumber(ARGV[3]) then redis.call('SET', KEYS[4], ARGV[3]) end
if #ARGV < 4 then return {} end
local time = redis.call('TIME')
local score = time[1] .. '.' .. string.format('%06d', time[2])
local gone = {}
for i = 4, #ARGV do
  if redis.call('HEXISTS', KEYS[2], ARGV[i]) == 1 then
    redis.call('ZADD', KEYS[3], 'XX', score, ARGV[i])
  else
    gone[#gone + 1] = ARGV[i]
  end
end
return gone
`);

/**
 * Raises a pod's incarnation counter to this number, unless it is already higher. KEYS: the counter. ARGV: the number.
 */
export const raiseCounterScript = withBoundedWrites(`
if tonumber(redis.call('GET', KEYS[1]) or '0') < tonumber(ARGV[1]) then redis.call('SET', KEYS[1], ARGV[1]) end
return 1
`);

/**
 * Clears suspects whose tasks ended without killing the worker. A death with no suspects left is deleted. KEYS: the
 * deaths. ARGV: for each cleared suspect its death.
 */
export const clearSuspectsScript = withBoundedWrites(`
for i = 1, #ARGV do
  if redis.call('HINCRBY', KEYS[1], ARGV[i], -1) <= 0 then redis.call('HDEL', KEYS[1], ARGV[i]) end
end
return #ARGV
`);

/**
 * Marks ids as withdrawn, and removes marks that have expired. KEYS: the marks. ARGV: seconds to live, then the ids.
 */
export const markWithdrawnScript = `
local now = tonumber(redis.call('TIME')[1])
redis.call('ZREMRANGEBYSCORE', KEYS[1], '-inf', now - tonumber(ARGV[1]))
for i = 2, #ARGV do redis.call('ZADD', KEYS[1], now, ARGV[i]) end
redis.call('EXPIRE', KEYS[1], ARGV[1])
return #ARGV - 1
`;

/** Counts the messages of queues. KEYS: the lists, queue by queue. ARGV: the number of lists of each queue. */
export const waitingScript = `
local counts = {}
local at = 0
for i = 1, #ARGV do
  local count = 0
  for j = at + 1, at + ARGV[i] do
    local length = redis.pcall('LLEN', KEYS[j])
    if type(length) == 'number' then count = count + length end
  end
  counts[i], at = count, at + ARGV[i]
end
return counts
`;

/**
 * Broadcasts remote control commands to every worker, and prepares a reply list with a TTL. Returns how many workers
 * received each command. KEYS: the binding of the reply exchange, kombu's deadlines of bindings, the reply list, any
 * key of ours. ARGV: the binding's member, the exchange, the binding's deadline in ms, the seconds for which replies
 * are retained, the channel, then the commands.
 */
export const broadcastScript = withBoundedWrites(
  `
redis.call('SADD', KEYS[1], ARGV[1])
redis.pcall('ZADD', KEYS[2], 'GT', ARGV[3], ARGV[2])
redis.call('DEL', KEYS[3])
redis.call('LPUSH', KEYS[3], '')
redis.call('EXPIRE', KEYS[3], ARGV[4])
local heard = 0
for i = 6, #ARGV do heard = redis.call('PUBLISH', ARGV[5], ARGV[i]) end
return heard
`,
  'KEYS[4]',
);
