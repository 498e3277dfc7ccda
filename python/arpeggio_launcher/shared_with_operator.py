"""Made by npm run generate from scripts/generated/launcher-values.ts; do not edit."""

# The launcher and its pod
OLDEST_CELERY = "5.2"
NEWEST_CELERY = "5.7"
UNFIT_EXIT_CODE = 78
ROUTE_ATTRIBUTE = "arpeggio_route"

# Keys of Redis, below the prefix of the books (io/brokers/broker-keys.ts). A name follows a last colon.
RABBITMQ_BOOKS_PREFIX = "arp:amqp:{vhost}:"
BOOKS_KEY = "arp:books"
BOOK_MESSAGES_KEY = "unacked:"
BOOK_INDEX_KEY = "unacked_index:"
REPORTED_MEMBER = "arp:reported"
STARTS_KEY = "arp:i:"
LEASE_KEY = "arp:w:"
REST_KEY = "arp:rest:"
WITHDRAWN_KEY = "arp:marked"
DEATHS_KEY = "arp:deaths"
DEAD_LETTERS_KEY = "arp:dead:"
LOST_KEY = "arp:lost:"
SEND_AGAIN_KEY = "arp:back"
QUEUE_RULES_KEY = "arp:traffic"
TAKEN_KEY = "arp:traffic:taken"
PRIORITY_SEPARATOR = "\u0006\u0016"
PRIORITY_STEPS = [0,3,6,9]

# Limits
LEASE_MS = 10000
MOST_DEATHS = 3
MOST_DEAD_LETTERS = 10000
MOST_VALUE_BYTES = 268435456

# Headers of messages (core/celery/task-message.ts)
KEY_HEADER = "arpeggio_key"
ON_LOST_HEADER = "arpeggio_on_lost"
DELIVERIES_HEADER = "arpeggio_deliveries"
DEATHS_HEADER = "arpeggio_deaths"
MOST_DEATHS_HEADER = "arpeggio_most_deaths"
SUSPECT_HEADER = "arpeggio_suspect"

# Large values (core/celery/large-value.ts). Their keys stand below the prefix of the results.
VALUES_ABOVE_HEADER = "arpeggio_values_above"
GIVEN_VALUES_HEADER = "arpeggio_given_values"
GIVEN_VALUES_TASK = "arpeggio.with_large_values"
VALUE_URL_KEY = "arpeggio.dev/value"
VALUE_MARK_KEY = "arpeggio.dev/mark"
VALUE_RUNS_KEY = "arp:values"
LEFT_VALUES_KEY = "arp:values:left"
VOLUME_PATH = "/etc/arpeggio/values"
GONE_VALUE = "is not there any more: a person or a lifecycle rule deleted it; create the Workflow again"
STORE_WAYS_OUT = {
    "NoSuchBucket": "make the bucket, or name another one in the key values",
    "AccessDenied": "let the account get, put, list and delete the objects below the prefix of the key values",
    "InvalidAccessKeyId": "see to the key valuesAccessKey",
    "SignatureDoesNotMatch": "see to the key valuesSecretKey",
    "RequestTimeTooSkewed": "the clocks of this machine and of the store differ by more than 15 minutes",
    "AuthorizationHeaderMalformed": "name its region in the key values, with ?region=",
    "XMinioStorageFull": "it is full: enlarge it, or delete Workflows that have ended",
    "XMinioAdminBucketQuotaExceeded": "it is full: enlarge it, or delete Workflows that have ended",
    "QuotaExceeded": "it is full: enlarge it, or delete Workflows that have ended",
}
OTHER_WAYS_OUT = {
    "ofStore": "it is overloaded or broken, and its own log tells more",
    "ofRequest": "see to the keys values, valuesAccessKey and valuesSecretKey of the connection",
}
VOLUME_TROUBLES = {
    "ENOSPC": {
        "says": "is full: enlarge it, or delete Workflows that have ended",
        "isRefusal": False,
    },
    "EDQUOT": {
        "says": "is full: enlarge it, or delete Workflows that have ended",
        "isRefusal": False,
    },
    "EACCES": {
        "says": "may not be used by this worker: let the group 65532 write to its top folder",
        "isRefusal": True,
    },
    "EPERM": {
        "says": "may not be used by this worker: let the group 65532 write to its top folder",
        "isRefusal": True,
    },
    "EROFS": {
        "says": "is read-only: let workers write to it",
        "isRefusal": True,
    },
    "ENOENT": {
        "says": "is not mounted: only the pods of WorkerPools mount it",
        "isRefusal": True,
    },
}

# The record of attempts (core/attempts/attempt-note.ts). Its keys stand below the prefix of the results.
RECORD_KEY = "arp:record"
RECORD_BYTES_KEY = "arp:record:bytes"
RESULT_KEY = "celery-task-meta-"
REPLACES_HEADER = "arpeggio_replaces"
NOTE_KEPT_MS = {
    "Begun": 15000,
    "Returned": 15000,
    "Raised": 15000,
    "Retrying": 15000,
    "Requeued": 15000,
    "Unstored": 86400000,
    "Ignored": 86400000,
    "Rejected": 86400000,
    "Broken": 86400000,
    "Stopped": 86400000,
    "Replaced": 604800000,
}
NOTE_BATCH_MS = 250
TELL_BEGUN_AFTER_MS = 1000
REPEAT_BEGUN_MS = 3000
MOST_ERROR_CHARACTERS = 200
MOST_NOTES_IN_BATCH = 500
MOST_WAITING_NOTES = 20000
WRITE_NOTES_LUA = r"""
local record, bytesKey, batch = KEYS[1], KEYS[2], ARGV[1]
for at = 3, #KEYS do
  local note, beganAtMs, keptMs = ARGV[at * 3 - 7], tonumber(ARGV[at * 3 - 6]), ARGV[at * 3 - 5]
  local before = redis.call('GET', KEYS[at]) or ''
  if (tonumber(string.match(before, '"beganAtMs":(%d+)')) or 0) <= beganAtMs then
    redis.call('SET', KEYS[at], note, 'PX', keptMs)
    if note ~= before then redis.call('PUBLISH', KEYS[at], note) end
  end
end
if batch == '' then return end
if redis.call('LPUSH', record, batch) == 1 then redis.call('DEL', bytesKey) end
local bytes = redis.call('INCRBY', bytesKey, #batch)
while bytes > 4194304 do
  local oldest = redis.call('RPOP', record)
  if not oldest then break end
  bytes = redis.call('DECRBY', bytesKey, #oldest)
end
redis.call('EXPIRE', record, 86400)
redis.call('EXPIRE', bytesKey, 86400)
"""

# The functions with which all workers keep the limits of queues (core/traffic/traffic-script.ts)
QUEUE_RULES_LUA = r"""
local function countPlaces(places, most, time)
  local count = redis.call('ZCARD', places)
  if count < most then return count end
  local checked = {}
  for _, place in ipairs(redis.call('ZRANGE', places, 0, 199)) do
    local book, tag = string.match(place, '^([^\n]*)\n(.*)')
    -- With a mark, a Celery worker alone has the message, no longer RabbitMQ.
    if redis.call('HEXISTS', book, tag) == 0 and redis.call('HEXISTS', book, tag .. '!') == 0 then
      redis.call('ZREM', places, place)
      count = count - 1
    else
      checked[#checked + 1] = time[1] .. '.' .. string.format('%06d', time[2])
      checked[#checked + 1] = place
    end
  end
  if #checked > 0 and #checked < count * 2 then redis.call('ZADD', places, unpack(checked)) end
  return count
end
local function nextStart(key, queue, every, time)
  local burst = math.max(1, math.floor(100000 / every))
  local now = time[1] * 1000000 + time[2]
  return math.max(tonumber(redis.call('GET', key .. ':next:' .. queue) or '0'), now - (burst - 1) * every), now
end
-- How many tasks may be taken from the queue now, and after how many milliseconds to look again if none.
local function startsOf(key, queue, time)
  local rule = redis.call('HGET', key, queue)
  if not rule then return math.huge, 0 end
  local paused, most, every = string.match(rule, '^(%d+) (%d+) (%d+)')
  most, every = tonumber(most or 0), tonumber(every or 0)
  if paused == '1' then return 0, 1000 end
  local starts, waitMs = math.huge, 0
  if most > 0 then
    starts = math.max(0, most - countPlaces(key .. ':places:' .. queue, most, time))
    if starts == 0 then return 0, 250 end
  end
  if every > 0 then
    local first, now = nextStart(key, queue, every, time)
    starts = math.min(starts, math.max(0, math.floor((now - first) / every) + 1))
    if starts == 0 then waitMs = math.ceil((first - now) / 1000) end
    if starts == 0 and every < 100000 then waitMs = math.max(waitMs, 50) end
  end
  return starts, waitMs
end
-- Counts taken messages, so that an operator can say how fast a queue is. Older workers do not count.
local function countTaken(key, queue, count)
  redis.call('HINCRBY', key .. ':taken', queue, count)
end
-- Notes the messages that were taken, by their tags in the hash book.
local function noteStarts(key, queue, time, book, tags)
  local rule = redis.call('HGET', key, queue)
  if not rule or #tags == 0 then return end
  local _, most, every = string.match(rule, '^(%d+) (%d+) (%d+)')
  most, every = tonumber(most or 0), tonumber(every or 0)
  if most > 0 then
    local places = key .. ':places:' .. queue
    for _, tag in ipairs(tags) do redis.call('ZADD', places, time[1], book .. '\n' .. tag) end
    redis.call('EXPIRE', places, 604800)
  end
  if every > 0 then
    local first = nextStart(key, queue, every, time) + #tags * every
    redis.call('SET', key .. ':next:' .. queue, string.format('%.0f', first), 'EX', 604800)
  end
end
"""
