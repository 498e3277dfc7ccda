"""Made by npm run generate from scripts/generated/package-values.ts; do not edit."""

QUEUE_RULES_KEY = "arp:traffic"
DIRECT_RULE_KEY = "arp:traffic:direct:"
RABBITMQ_IN_FLIGHT_PREFIX = "arp:amqp:{vhost}:"
RESULT_KEY = "celery-task-meta-"
RULE_CACHE_MS = 5000
KEY_HEADER = "arpeggio_key"
BATCH_HEADER = "arpeggio_batch"
STEP_ID_HEADER = "arpeggio_step_id"
CANVAS_HEADER = "arpeggio_canvas"
FOLLOWS_HEADER = "arpeggio_follows"
EXTENDED_RESULT_HEADER = "x-arpeggio-result-extended"
TITLE_HEADER = "arpeggio_title"
IGNORED_RESULTS_HEADER = "arpeggio_ignored_results"
RESERVED_HEADERS = ["lang","task","id","eta","expires","retries","timelimit","root_id","parent_id","argsrepr","kwargsrepr","origin","ignore_result","replaced_task_nesting","compression","redelivered","CC","BCC","__proto__"]
PREPARED_OPTION = "arpeggio_prepared"
MAX_TITLE_LENGTH = 120
MAX_ELEMENTS = 32
MAX_CANVAS_BYTES = 16384
MAX_GROUP_SIZE = 20
_IO_WORKER_DRIVEN_RUNS_REDIS_RECORDS_LUA = r"""local function run48Of(uid) return string.sub(uid, 1, 8) .. string.sub(uid, 10, 13) end
local function recordKey(prefix, run48) return prefix .. 'arp:canvas:' .. run48 end
local function nowMs()
local time = redis.call('TIME')
return time[1] .. string.format('%03d', time[2] / 1000)
end
local function renew(key)
local seconds = redis.call('TTL', key)
if seconds ~= -2 and seconds < 604800 / 2 then redis.call('EXPIRE', key, 604800) end
end
"""
_IO_RESULTS_REDIS_STORED_STATUS_LUA = r"""local function storedStatus(key)
local head = redis.call('GETRANGE', key, 0, 63)
return string.match(head, '^{%s*"status":%s*"([^"]*)"'), string.byte(head) == 0
end
"""
_IO_WORKER_DRIVEN_RUNS_REDIS_REMOVE_FROM_INDEXES_LUA = r"""local function callWithAll(command, key, values)
return #values > 0 and redis.call(command, key, unpack(values)) or {}
end
local function recordsNamed(prefix, index, names)
local runs = {}
for at, run48 in ipairs(callWithAll('HMGET', index .. 'records', names)) do
if run48 then runs[#runs + 1] = {name = names[at], key = recordKey(prefix, run48)} end
end
return runs
end
local function unlist(index, runs)
local live, names, counts = {}, {}, {bytes = 0, total = 0, done = 0}
for at, run in ipairs(runs) do
names[at] = run.name
if redis.call('ZREM', index .. 'driven', run.name) == 1 then
local total, done, promised, backlog = unpack(redis.call('HMGET', run.key, 'total', 'done', 'owed', 'backlog'))
counts.bytes = counts.bytes + redis.call('HSTRLEN', run.key, 'message')
counts.total, counts.done = counts.total + (total or 0), counts.done + (done or 0)
if promised then redis.call('ZREM', index .. 'owed:' .. promised, run.name) end
if backlog then redis.call('ZREM', index .. 'backlog', backlog) end
live[#live + 1], run.owed = run, promised
end
end
callWithAll('SREM', index .. 'attention', names)
for field, count in pairs(counts) do
if count > 0 then redis.call('HINCRBY', index .. 'counts', field, -count) end
end
return live
end
local function removeRecords(prefix, index, names)
local runs, found, keys = recordsNamed(prefix, index, names), {}, {}
if callWithAll('ZREM', index .. 'finished', names) ~= #names then unlist(index, runs) end
for at, run in ipairs(runs) do found[at], keys[at] = run.name, run.key end
callWithAll('ZREM', index .. 'owed', found)
callWithAll('HDEL', index .. 'records', found)
if #keys > 0 then redis.call('DEL', unpack(keys)) end
return runs
end
"""
_IO_WORKER_DRIVEN_RUNS_REDIS_ADD_LUA = _IO_WORKER_DRIVEN_RUNS_REDIS_RECORDS_LUA + _IO_RESULTS_REDIS_STORED_STATUS_LUA + r"""local prefix, index, ruleOf, results = unpack(ARGV, 1, 4)
local verdicts, entries, bytes, total = {}, {}, 0, 0
local isOpen = ruleOf == '' or redis.call('SISMEMBER', index .. 'direct', ruleOf) == 1
local isOverQuota = not isOpen and redis.call('EXISTS', index .. 'owed:' .. ruleOf, index .. 'over-quota:' .. ruleOf) > 0
and redis.call('SISMEMBER', index .. 'direct', 'over-quota:' .. ruleOf) == 1
local free = 234881024 - tonumber(redis.call('HGET', index .. 'counts', 'bytes') or 0)
local now = nowMs()
local function deleteEndedResults(ids)
for _, id in ipairs(cjson.decode(ids)) do
local status = storedStatus(results .. id)
if status == 'SUCCESS' or status == 'FAILURE' or status == 'REVOKED' then redis.call('DEL', results .. id) end
end
end
local function hasCompressedResult(ids)
for _, id in ipairs(cjson.decode(ids)) do
local _, isCompressed = storedStatus(results .. id)
if isCompressed then return true end
end
end
local function add(name, uid, steps, meta, message, promised, backlog, reusedIds)
local run48 = run48Of(uid)
local known = redis.call('HGET', index .. 'records', name)
if known then return known == run48 and 'Added' or 'Taken' end
if redis.call('HEXISTS', index .. 'heads', name) == 1 or redis.call('ZSCORE', index .. 'taken', name) then return 'Taken' end
if not (isOpen or isOverQuota) or bytes + #message > free then return 'Refused' end
local key = recordKey(prefix, run48)
if redis.call('EXISTS', key) == 1 or (reusedIds ~= '' and hasCompressedResult(reusedIds)) then return 'Refused' end
redis.call('HSET', key, 'index', index, 'name', name, 'at', now, 'total', steps, 'meta', meta, 'message', message)
redis.call('EXPIRE', key, 604800)
redis.call('HSET', index .. 'records', name, run48)
if isOverQuota then promised = ruleOf end
if promised ~= '' then
redis.call('HSET', key, 'owed', promised)
redis.call('ZADD', index .. 'owed:' .. promised, now, name)
redis.call('EXPIRE', index .. 'owed:' .. promised, 604800)
end
if backlog ~= '' then
redis.call('HSET', key, 'backlog', backlog)
redis.call('ZADD', index .. 'backlog', 0, backlog)
end
if reusedIds ~= '' then deleteEndedResults(reusedIds) end
entries[#entries + 1], entries[#entries + 2] = now, name
bytes, total = bytes + #message, total + steps
return 'Added'
end
for at = 5, #ARGV, 8 do verdicts[#verdicts + 1] = add(unpack(ARGV, at, at + 7)) end
if #entries > 0 then
redis.call('ZADD', index .. 'driven', unpack(entries))
redis.call('HINCRBY', index .. 'counts', 'bytes', bytes)
if redis.call('HINCRBY', index .. 'counts', 'total', total) == total then
for _, name in ipairs({'records', 'driven', 'counts', 'backlog'}) do renew(index .. name) end
end
end
return verdicts
"""
ADD_RECORDS_LUA = r"""
""" + _IO_WORKER_DRIVEN_RUNS_REDIS_RECORDS_LUA + _IO_RESULTS_REDIS_STORED_STATUS_LUA + r"""local prefix, index, ruleOf, results = unpack(ARGV, 1, 4)
local verdicts, entries, bytes, total = {}, {}, 0, 0
local isOpen = ruleOf == '' or redis.call('SISMEMBER', index .. 'direct', ruleOf) == 1
local isOverQuota = not isOpen and redis.call('EXISTS', index .. 'owed:' .. ruleOf, index .. 'over-quota:' .. ruleOf) > 0
and redis.call('SISMEMBER', index .. 'direct', 'over-quota:' .. ruleOf) == 1
local free = 234881024 - tonumber(redis.call('HGET', index .. 'counts', 'bytes') or 0)
local now = nowMs()
local function deleteEndedResults(ids)
for _, id in ipairs(cjson.decode(ids)) do
local status = storedStatus(results .. id)
if status == 'SUCCESS' or status == 'FAILURE' or status == 'REVOKED' then redis.call('DEL', results .. id) end
end
end
local function hasCompressedResult(ids)
for _, id in ipairs(cjson.decode(ids)) do
local _, isCompressed = storedStatus(results .. id)
if isCompressed then return true end
end
end
local function add(name, uid, steps, meta, message, promised, backlog, reusedIds)
local run48 = run48Of(uid)
local known = redis.call('HGET', index .. 'records', name)
if known then return known == run48 and 'Added' or 'Taken' end
if redis.call('HEXISTS', index .. 'heads', name) == 1 or redis.call('ZSCORE', index .. 'taken', name) then return 'Taken' end
if not (isOpen or isOverQuota) or bytes + #message > free then return 'Refused' end
local key = recordKey(prefix, run48)
if redis.call('EXISTS', key) == 1 or (reusedIds ~= '' and hasCompressedResult(reusedIds)) then return 'Refused' end
redis.call('HSET', key, 'index', index, 'name', name, 'at', now, 'total', steps, 'meta', meta, 'message', message)
redis.call('EXPIRE', key, 604800)
redis.call('HSET', index .. 'records', name, run48)
if isOverQuota then promised = ruleOf end
if promised ~= '' then
redis.call('HSET', key, 'owed', promised)
redis.call('ZADD', index .. 'owed:' .. promised, now, name)
redis.call('EXPIRE', index .. 'owed:' .. promised, 604800)
end
if backlog ~= '' then
redis.call('HSET', key, 'backlog', backlog)
redis.call('ZADD', index .. 'backlog', 0, backlog)
end
if reusedIds ~= '' then deleteEndedResults(reusedIds) end
entries[#entries + 1], entries[#entries + 2] = now, name
bytes, total = bytes + #message, total + steps
return 'Added'
end
for at = 5, #ARGV, 8 do verdicts[#verdicts + 1] = add(unpack(ARGV, at, at + 7)) end
if #entries > 0 then
redis.call('ZADD', index .. 'driven', unpack(entries))
redis.call('HINCRBY', index .. 'counts', 'bytes', bytes)
if redis.call('HINCRBY', index .. 'counts', 'total', total) == total then
for _, name in ipairs({'records', 'driven', 'counts', 'backlog'}) do renew(index .. name) end
end
end
return verdicts
"""
REMOVE_RECORDS_LUA = r"""
""" + _IO_WORKER_DRIVEN_RUNS_REDIS_RECORDS_LUA + _IO_WORKER_DRIVEN_RUNS_REDIS_REMOVE_FROM_INDEXES_LUA + r"""removeRecords(ARGV[1], ARGV[2], {unpack(ARGV, 3)})
return #ARGV - 2
"""
ADD_AND_PUSH_LUA = r"""
local function addRecords(ARGV)
""" + _IO_WORKER_DRIVEN_RUNS_REDIS_ADD_LUA + r"""end
local verdicts = addRecords({unpack(ARGV, #KEYS + 1)})
if verdicts[1] == 'Added' then
for at, list in ipairs(KEYS) do redis.call('LPUSH', list, ARGV[at]) end
end
return verdicts
"""
