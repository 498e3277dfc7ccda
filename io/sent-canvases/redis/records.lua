-- The keys of worker-driven runs, in the Redis of the results.
--
-- `<prefix>arp:canvas:<run48>` is the record of one run, a hash. It expires unless an operator keeps visiting it:
--   index, name, at  what the keys of its indexes begin with, its name, and when it was sent
--   meta, message    `RecordMeta` as JSON, and the `arpeggio.run` message of the canvas
--   total, done      how many steps it has, and how many have succeeded
--   <step>           the claim of that step: its outcome and the time
--   owner            `Operator` or `Finished`. It is the only field that stays when the engine has the run
--   cancelled        present once a user has asked for that
--   pin              the spec that it gets in the engine, from the first try of its takeover on
--   owed, backlog    its TaskQueue if it is owed a Workflow, and its member in `backlog`
-- The indexes of a connection share their beginning with the keys of its runs without an object:
--   records          a hash: name → run48
--   driven, finished sorted sets of names, by when the run was sent, and by when it was found to have succeeded
--   attention        a set: the names of runs that have ended, or that the engine has to continue
--   backlog          a sorted set in text order, of runs that wait for capacity in the engine: queue, due time and name
--   owed:<queue>     a sorted set of the live runs that are owed a Workflow, by when they were sent
--   counts           a hash: the `bytes`, `total` and `done` of all live runs
--   shows-results    the operator's setting `showResults`
--   direct           a set: the TaskQueues whose clients may add records

local function run48Of(uid) return string.sub(uid, 1, 8) .. string.sub(uid, 10, 13) end
local function recordKey(prefix, run48) return prefix .. 'CANVAS_RECORD_KEY' .. run48 end

local function nowMs()
  local time = redis.call('TIME')
  return time[1] .. string.format('%03d', time[2] / 1000)
end

-- Keeps a key from expiring soon, and gives an expiry to one that has none.
local function renew(key)
  local seconds = redis.call('TTL', key)
  if seconds ~= -2 and seconds < RECORD_SECONDS / 2 then redis.call('EXPIRE', key, RECORD_SECONDS) end
end
