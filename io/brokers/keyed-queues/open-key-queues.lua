-- The core of keyed queues (`perKey` or `unique`). A Redis list offers only its oldest message, so a key at its limit
-- would block all keys behind it. Messages are therefore parked: moved from the queue's lists into one queue per key
-- (`line` in Redis keys and fields). The workers' claim scripts and the operator's scripts include this file.
-- `core/queues/traffic/key-rules.ts` defines the two options, which the code calls key rules.
--
-- The Redis keys, after the prefix `BrokerKeys.keyQueues`:
-- - state: a hash of counters and settings, described in `store.lua`.
-- - texts: a hash, entry id → the JSON `[key, suffix of its list, <id>.<retries>, name of its unique call]`, a newline,
--   and the message. The entry id (`mark` in stored fields) is normally the task id.
-- - namesakes: a lexically sorted set of the entry ids of messages whose task id another parked message already had.
--   Such an entry id is the task id, a newline and a number.
-- - order: a sorted set of all entry ids, scored by `rank * RANK + arrival number`. The rank is the priority.
-- - line$<key>: a per-key queue. A sorted set of the entry ids that wait only for their key to be served.
-- - parker: the process that moves messages here from RabbitMQ. Has a TTL.
-- - newcomers, turns, full, later, started, running, taken, workers, places$<worker>: see `round-robin.lua`.
-- - calls, timers, merged$<number>, ended, outcomes: see `unique.lua`.
-- - families, family$<name>: see `exclusion-groups.lua`.
-- - separated: see `find-dedup-group.lua`.
-- - aside: see `set-aside.lua`.
-- - writing: see `repair.lua`.
-- A message's key is stored as `=` and its text, as an empty string if there is none, or as `?` if it is unreadable.
-- The set `BrokerKeys.keyedQueues` lists the queues for which any of these Redis keys exist.

--include ../redis/wake-worker.lua
--include ../throttling/has-throttle.lua
--include ../../redis/bounded-writes.lua

-- Whether a string from `encodeTrafficRules` contains key rules.
local function hasKeyRules(rule) return rule and string.find(rule, '{', 1, true) ~= nil end

-- Returns an object for the per-key queues of one queue. Call its `close` last. Without key rules, it only returns
-- parked messages to the lists.
--
-- Each included part defines one function, which gets all that it uses as arguments. The parts are included inside this
-- function, so that queues without keys do not pay for creating them.
local function openKeyQueues(prefix, queue, rule, time)
--include ../throttling/pace.lua
--include store.lua
--include read-message.lua
--include key-encodings.lua
--include application-headers.lua
--include round-robin.lua
--include exclusion-groups.lua
--include unique.lua
--include set-aside.lua
--include find-dedup-group.lua
--include running-primary.lua
--include direct-dispatch.lua
--include park-by-key.lua
--include dispatch.lua
--include repair.lua

  local keyQueues = {}
  local store = openStore(keyQueues, prefix, queue, rule, time)
  store.allowBoundedWrites, store.mayRefuseMidway, store.wakeWorker = allowBoundedWrites, mayRefuseMidway, wakeWorker
  store.openPace = hasThrottle(rule) and openPace
  local messages = openMessageReader(store)
  local encodings = openKeyEncodings(keyQueues, store, messages)
  local appHeaders = openApplicationHeaders(messages)
  local roundRobin = openRoundRobin(keyQueues, store, encodings)
  local exclusions = openExclusionGroups(store, roundRobin)
  local dedup = openDeduplication(keyQueues, store, messages, roundRobin, exclusions)
  local setAside = openSetAside(keyQueues, store, roundRobin, dedup)
  local finder = openGroupFinder(keyQueues, store, encodings, appHeaders, exclusions, dedup)
  openRunningPrimary(keyQueues, store, messages, roundRobin, dedup)
  local direct = openDirectDispatch(store, encodings, roundRobin, dedup)
  openParking(keyQueues, store, messages, encodings, roundRobin, exclusions, dedup, setAside, finder, direct)
  openDispatch(keyQueues, store, messages, roundRobin, dedup, direct)
  openRepair(keyQueues, store, roundRobin, exclusions, dedup)
  return keyQueues
end
