"""Made by npm run generate from scripts/generated/launcher-values.ts; do not edit."""

_OPEN_KEY_QUEUES_LUA = r"""
local function ring(bell)
if redis.call('LPUSH', bell, '1') == 1 then redis.call('EXPIRE', bell, 86400)
else redis.call('LTRIM', bell, 0, 64 - 1) end
end
local function allowBoundedWrites(key) redis.pcall('DEL', key .. ':arp-probe') end
local function hasKeyRules(rule) return rule and string.find(rule, '{', 1, true) ~= nil end
local function openLines(prefix, queue, rule, time)
local base, call, format = prefix .. 'arp:lines:' .. queue .. '$', redis.call, string.format
local texts, order, namesakes = base .. 'texts', base .. 'order', base .. 'namesakes'
local nowUs = time[1] * 1000000 + time[2]
local now = math.floor(nowUs / 1000)
local RANK, NO_KEY, UNREADABLE = 2 ^ 44, '', '?'
local function digits(number) return format('%d', number) end
local paused, most, every, mostBytes, sortingText = string.match(rule or '', '^%d+ %d+ %d+ %d+ %d+ (%d) (%d+) (%d+) (%d+) (.*})')
most, every = tonumber(most or 0), tonumber(every or 0)
local lines = {base = base, isPaused = paused == '1' and string.byte(rule, -1) ~= 48}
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
local function entryOf(mark)
local entry = call('HGET', texts, mark)
if not entry then return end
local at = string.find(entry, '\n', 1, true)
local head = cjson.decode(string.sub(entry, 1, at - 1))
return {mark = mark, key = head[1], ending = head[2], attempt = head[3], call = head[4], text = string.sub(entry, at + 1)}
end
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
function lines.marksOf(id, mostMarks)
local marks = call('ZREVRANGEBYLEX', namesakes, '(' .. id .. '\v', '[' .. id .. '\n', 'LIMIT', 0, mostMarks)
if #marks < mostMarks and call('HEXISTS', texts, id) == 1 then marks[#marks + 1] = id end
return marks
end
local MAX_BODY_BYTES = 1024 * 1024
local MAX_KEY_BYTES = 200
local LONG_NUMBER = string.rep('%d', 16)
local sixBits
local threeBytes = setmetatable({}, {__index = function(known, four)
local a, b, c, d = string.byte(four, 1, 4)
local bits = sixBits[a] * 262144 + sixBits[b] * 4096 + sixBits[c] * 64 + sixBits[d]
local bytes = string.char(math.floor(bits / 65536), math.floor(bits / 256) % 256, bits % 256)
known[four] = d == 61 and string.sub(bytes, 1, c == 61 and 1 or 2) or bytes
return known[four]
end})
local function fromBase64(text)
if not sixBits then
sixBits = {[43] = 62, [47] = 63, [61] = 0}
for at = 0, 25 do sixBits[65 + at], sixBits[97 + at] = at, 26 + at end
for at = 0, 9 do sixBits[48 + at] = 52 + at end
end
return (string.gsub(text, '....', threeBytes))
end
local function decodeExactly(text)
if not (string.find(text, LONG_NUMBER) or string.find(text, '[]', 3, true)) then return cjson.decode(text) end
local function long(number) return #number > 15 and string.find(number, '^%-?%d+$') and '"\\u0001' .. number .. '"' end
local unquoted = string.gsub(text, '\\[\\"]', {['\\\\'] = '\\u005c', ['\\"'] = '\\u0022'})
return cjson.decode((string.gsub(unquoted, '([^"]*)("?[^"]*"?)', function(between, quoted)
return string.gsub(string.gsub(between, '[-+.%deE]+', long), '%[%]', '"\\u0001[]"') .. quoted
end)))
end
local function canonical(value)
local kind = type(value)
if kind == 'number' then return format(value % 1 == 0 and math.abs(value) < 1e17 and '%.0f' or '%.17g', value) end
if kind == 'string' and string.byte(value) == 1 then return string.sub(value, 2) end
if kind ~= 'table' then return cjson.encode(value) end
local parts = {}
for name, each in pairs(value) do
if type(name) == 'number' then parts[name] = canonical(each) else parts[#parts + 1] = cjson.encode(name) .. ':' .. canonical(each) end
end
if value[1] ~= nil then return '[' .. table.concat(parts, ',') .. ']' end
table.sort(parts)
return '{' .. table.concat(parts, ',') .. '}'
end
local function tableIn(value) return type(value) == 'table' and value or {} end
local function isDoubtful(value)
if type(value) ~= 'table' then return type(value) == 'number' and math.abs(value) >= 1e14 end
for _, each in pairs(value) do
if isDoubtful(each) then return true end
end
return next(value) == nil
end
local function argumentsOf(message, decode)
if message[decode] then return message[decode] end
local envelope = message.envelope
assert(envelope['content-type'] == 'application/json' and type(message.headers.compression) ~= 'string')
assert(#envelope.body <= MAX_BODY_BYTES * 4 / 3)
message.body = message.body or tableIn(envelope.properties).body_encoding == 'base64' and fromBase64(envelope.body) or envelope.body
local body = decode(message.body)
message[decode] = {args = tableIn(body[1] or body.args), kwargs = tableIn(body[2] or body.kwargs)}
return message[decode]
end
local function allArgumentsOf(message)
local all = argumentsOf(message, cjson.decode)
local isExact = not (next(all.args) and isDoubtful(all.args) or next(all.kwargs) and isDoubtful(all.kwargs))
return isExact and all or argumentsOf(message, decodeExactly)
end
local function valueAt(message, path, isExact)
local value = message.task
if path[1] == 'headers' then value = isExact and tableIn(decodeExactly(message.text).headers) or message.headers end
if path[1] == 'args' or path[1] == 'kwargs' then value = argumentsOf(message, isExact and decodeExactly or cjson.decode)[path[1]] end
for at = 2, #path do
local step, within = path[at], tableIn(value)
value = within[type(step) == 'number' and (step < 0 and #within + 1 + step or step + 1) or step]
assert(type(value) ~= 'table' or not value['arpeggio.dev/mark'])
end
if not isExact and isDoubtful(value) then return valueAt(message, path, true) end
if value ~= cjson.null then return value end
end
local function firstValueOf(message, rule)
if not rule.fallbackKeys then return valueAt(message, rule.key) end
local isReadable = true
for _, path in ipairs({rule.key, unpack(rule.fallbackKeys)}) do
local isRead, value = pcall(valueAt, message, path)
if isRead and value ~= nil then return value end
isReadable = isReadable and isRead
end
assert(isReadable)
end
local function textOf(value) return type(value) == 'string' and string.byte(value) ~= 1 and value or canonical(value) end
local function keyOf(message, rule)
if not rule.key then return NO_KEY end
local isRead, value = pcall(firstValueOf, message, rule)
if not isRead or not message.envelope.body then return UNREADABLE end
if value == nil then return NO_KEY end
local text = textOf(value)
if #text <= MAX_KEY_BYTES then return '=' .. text end
return '=' .. string.gsub(string.sub(text, 1, MAX_KEY_BYTES / 2), '[\192-\255][\128-\191]*$', '') .. '…' .. redis.sha1hex(text)
end
local function isoTimeMs(text)
if type(text) ~= 'string' then return end
local year, month, day, hour, minute, second, zone = string.match(text, '^(%d%d%d%d)-(%d%d)-(%d%d)T(%d%d):(%d%d):(%d%d%.?%d*)(.+)')
local sign, hours, minutes = string.match(zone == 'Z' and '+00:00' or zone or '', '^([-+])(%d%d):?(%d%d)$')
if not sign or tonumber(second) > 61 then return end
year, month = tonumber(month) < 3 and year - 1 or tonumber(year), (month + 9) % 12
local leapDays = math.floor(year / 4) - math.floor(year / 100) + math.floor(year / 400)
local days = year * 365 + leapDays + math.floor((153 * month + 2) / 5) + day - 719469
return math.ceil((((days * 24 + hour) * 60 + minute - (sign .. '1') * (hours * 60 + minutes)) * 60 + second) * 1000)
end
local function etaOf(headers) return isoTimeMs(headers.eta) end
local function isLaterAttempt(headers)
local id = headers['arpeggio_key'] and (tableIn(headers['arpeggio_step_id'])[1] or headers.id)
return type(id) == 'string' and (tonumber(string.sub(id, -5), 16) or 0) % 262144 >= 4
end
local function readMessage(text)
local isJson, envelope = pcall(cjson.decode, text)
envelope = tableIn(isJson and envelope)
local headers = tableIn(envelope.headers)
local task = tableIn(headers['arpeggio_given_values'])[2] or headers.task
local id, retries = type(headers.id) == 'string' and headers.id ~= '' and headers.id or nil, tonumber(headers.retries) or 0
if not (retries % 1 == 0 and retries > 0 and retries < 1e9) then retries = 0 end
return {
text = text, envelope = envelope, headers = headers, id = id, retries = retries,
task = type(task) == 'string' and task or nil,
attempt = id and id .. '.' .. (retries == 0 and '0' or retries) or '',
isRetry = retries > 0 or type(headers['arpeggio_unique']) == 'string' or isLaterAttempt(headers),
}
end
local function isSentBack(headers, tag)
local isYielded = headers['arpeggio_yielded'] == tag
local isRequeued = headers.redelivered == true and (isYielded or not headers['arpeggio_deaths'])
return isYielded or isRequeued, isRequeued
end
local function findField(text, name, pattern)
local at = 0
while true do
at = select(2, string.find(text, name .. '"', at + 1, true))
if not at then return end
local from, to = string.match(text, '^%s*:%s*()' .. pattern .. '()', at + 1)
if from and string.byte(text, at - #name - 1) == 34 then return from, to end
end
end
local function withField(text, name, json)
local from, to = findField(text, name, '"[^"]*"')
return from and string.byte(text, to - 2) ~= 92 and string.sub(text, 1, from - 1) .. json .. string.sub(text, to)
end
local function withHeader(text, name, value)
local json = cjson.encode(value)
local replaced = withField(text, name, json)
local at = not replaced and findField(text, 'headers', '{')
return at and string.sub(text, 1, at) .. '"' .. name .. '":' .. json .. ',' .. string.sub(text, at + 1) or replaced or text
end
local UUID = '^' .. string.rep('%x', 8) .. string.rep('%-%x%x%x%x', 4) .. string.rep('%x', 8) .. '$'
local function untagged(text)
if string.byte(text) ~= 123 then return end
local hex = string.match(text, '^{"__type__":"uuid","__value__":{"hex":"(%x+)"}}$')
if hex then return (string.gsub(hex, '^(........)(....)(....)(....)', '%1-%2-%3-%4-')) end
local kind, value = string.match(text, '^{"__type__":"(%a+)","__value__":"([%w.:+-]+)"}$')
if kind == 'decimal' or kind == 'date' or kind == 'datetime' or kind == 'time' then return value end
end
local function tagged(text)
if not string.find(text, '^[%x-][%x.:+T-]*$') then return end
if #text == 36 and string.find(text, UUID) then
return '{"__type__":"uuid","__value__":{"hex":"' .. string.gsub(text, '%-', '') .. '"}}'
end
local kind = tonumber(text) and 'decimal'
or string.find(text, '^%d%d%d%d%-%d%d%-%d%d$') and 'date'
or string.find(text, '^%d%d%d%d%-%d%d%-%d%dT') and 'datetime'
or string.find(text, '^%d%d:%d%d:%d%d') and 'time'
return kind and '{"__type__":"' .. kind .. '","__value__":"' .. text .. '"}'
end
local otherSpellings = {}
local function otherSpellingOf(key)
if otherSpellings[key] == nil then
local text = string.sub(key, 2)
local other = untagged(text) or tagged(text)
otherSpellings[key] = other and '=' .. other or false
end
return otherSpellings[key] or nil
end
local function plainKeyOf(key) return string.byte(key, 2) == 123 and otherSpellingOf(key) or key end
local function spellingsOf(value)
local own, text = canonical(value), textOf(value)
text = untagged(text) or text
local spellings = {own}
local asJson = (text == 'true' or text == 'false' or string.find(text, '^[%[{]') or tonumber(text)) and text
for _, spelling in ipairs({cjson.encode(text), asJson or false, tagged(text) or false}) do
if spelling and spelling ~= own then spellings[#spellings + 1] = spelling end
end
return spellings
end
local function callNamesOf(message, key, rule)
if key == UNREADABLE then return end
local isRead, value = pcall(rule.key and firstValueOf or allArgumentsOf, message, rule)
if not isRead or value == nil then return nil, isRead end
local names, spellings = {}, rule.key and spellingsOf(value) or {canonical(value)}
for _, spelledKey in ipairs({key, otherSpellingOf(key)}) do
local head = cjson.encode({message.task, spelledKey})
for _, spelling in ipairs(spellings) do names[#names + 1] = redis.sha1hex(head .. spelling) end
end
return names
end
lines.otherSpellingOf, lines.plainKeyOf = otherSpellingOf, plainKeyOf
local function isProtocolHeader(name)
return string.find(' lang task id shadow eta expires group group_index retries timelimit root_id parent_id argsrepr kwargsrepr origin ignore_result replaced_task_nesting stamped_headers compression redelivered periodic_task_name meth chord chain callbacks errbacks reply_to delivery_info hostname time_limit soft_time_limit ', ' ' .. name .. ' ', 1, true) ~= nil and not string.find(name, ' ', 1, true)
end
local function isIgnoredHeader(name, rule)
local function folded(text) return (string.gsub(string.lower(text), '%-', '_')) end
name = folded(name)
for pattern in string.gmatch('arpeggio_* x_arpeggio_* x_death x_first_death_* x_last_death_* x_delivery_count x_acquired_count x_delay traceparent tracestate baggage b3 x_b3_* sentry_* x_datadog_* uber_trace_id ot_tracer_* x_amzn_trace_id x_cloud_trace_context newrelic x_newrelic_* elasticapm elastic_apm_traceparent x_instana_* x_dynatrace sw8* request_id x_request_id correlation_id x_correlation_id celery_parent_id __django_structlog__ ' .. folded(table.concat(rule.ignoreHeaders or {}, ' ')), '%S+') do
local isPrefix = string.byte(pattern, -1) == 42
if pattern == (isPrefix and string.sub(name, 1, #pattern - 1) .. '*' or name) then return true end
end
return false
end
local function collectHeaders(headers, rule, found, isNested)
local isIgnored = isNested and {} or rule.isIgnored
for name, value in pairs(headers) do
if isIgnored[name] == nil then
isIgnored[name] = not isNested and isProtocolHeader(tostring(name)) or isIgnoredHeader(tostring(name), rule)
end
if (name == 'stamps' or name == 'headers') and type(value) == 'table' then
if not isIgnored[name] and next(value) then collectHeaders(value, rule, found, true) end
elseif value ~= cjson.null and not isIgnored[name] then
found.isDoubtful = found.isDoubtful or isDoubtful(value)
found[#found + 1] = redis.sha1hex(canonical(value)) .. cjson.encode(tostring(name))
end
end
return found
end
local function applicationHeadersOf(message, rule)
rule.isIgnored = rule.isIgnored or {}
local found = collectHeaders(message.headers, rule, {})
if found.isDoubtful then
local isRead, envelope = pcall(decodeExactly, message.text)
if isRead then found = collectHeaders(envelope.headers, rule, {}) end
end
table.sort(found)
return found[1] and table.concat(found, '\n')
end
local function differingHeader(one, other)
local first
for _, pair in ipairs({{one or '', other or ''}, {other or '', one or ''}}) do
for line in string.gmatch(pair[1], '[^\n]+') do
local name = not string.find(pair[2], line, 1, true) and cjson.decode(string.sub(line, 41))
if name and (not first or name < first) then first = name end
end
end
return first
end
local PERMIT_CHECK_MS, CHECKED_WORKERS = 200, 20
local MAX_PRUNED_STARTS = 5000
local newcomers, turns, full, later = base .. 'newcomers', base .. 'turns', base .. 'full', base .. 'later'
local started, running, taken, workers = base .. 'started', base .. 'running', base .. 'taken', base .. 'workers'
local function lineOf(key) return base .. 'line$' .. key end
local function rankOf(score) return math.floor(score / RANK) end
local function firstIn(set)
local first = call('ZRANGE', set, '0', '0', 'WITHSCORES')
return first[1], tonumber(first[2])
end
local function runningOf(key)
local other = otherSpellingOf(key)
local counts = call('HMGET', running, key, other or key)
return (counts[1] or 0) + (other and counts[2] or 0), other and counts[2]
end
local function lastStartOf(key)
local starts = call('ZMSCORE', started, key, otherSpellingOf(key) or key)
return math.max(tonumber(starts[1]) or 0, tonumber(starts[2]) or 0)
end
lines.runningOf, lines.lastStartOf = runningOf, lastStartOf
local function spellingInUse(key)
local other = otherSpellingOf(key)
return other and call('EXISTS', lineOf(other)) == 1 and call('EXISTS', lineOf(key)) == 0 and other or key
end
local function freePlacesOf(key)
if most == 0 or key == NO_KEY then return math.huge end
return most - runningOf(key)
end
local burstUs = every > 0 and (math.max(1, math.floor(100 * 1000 / every)) - 1) * every or 0
local function nextStartOf(key)
if every == 0 or key == NO_KEY then return 0 end
return math.max(lastStartOf(key) + every, nowUs - burstUs)
end
local function isHeldBack(key)
if freePlacesOf(key) <= 0 then
if otherSpellingOf(key) and select(2, runningOf(key)) then return call('ZADD', later, digits(now + PERMIT_CHECK_MS), key) end
return call('ZADD', full, '0', key)
end
local startUs = nextStartOf(key)
return startUs > nowUs and call('ZADD', later, digits(math.ceil(startUs / 1000)), key)
end
local function seat(set, key, score)
if not isHeldBack(key) then call('ZADD', set, 'LT', digits(rankOf(score) * RANK + nextNumber()), key) end
end
local function rejoinRoundRobin(key)
local _, score = firstIn(lineOf(key))
if score and not call('ZSCORE', newcomers, key) then seat(turns, key, score) end
end
local function lineUp(key, mark, score, isBack)
local _, firstScore = firstIn(lineOf(key))
state.lined = state.lined + call('ZADD', lineOf(key), digits(score), mark)
if isBack then
call('ZREM', turns, key)
call('ZADD', newcomers, 'LT', digits(rankOf(math.min(score, firstScore or score)) * RANK), key)
elseif not firstScore or rankOf(score) < rankOf(firstScore) then
seat(call('ZSCORE', turns, key) and turns or newcomers, key, score)
end
end
local function leaveLine(key, mark) state.lined = state.lined - call('ZREM', lineOf(key), mark) end
local function unseatIfEmpty(key)
if call('EXISTS', lineOf(key)) == 1 then return end
for _, set in ipairs({newcomers, turns, full, later}) do call('ZREM', set, key) end
end
local function isInRound(score)
local name = score < RANK and 'roundEnd' or 'roundEnd' .. digits(rankOf(score))
return score % RANK <= (state[name] or readField(name)), name
end
local function nextSeat()
local newKey, newScore = firstIn(newcomers)
local oldKey, oldScore = firstIn(turns)
if not newKey then return oldKey and turns, oldKey, oldScore end
if oldKey then
local newRank, oldRank = rankOf(newScore), rankOf(oldScore)
local onlyOldIsDue = oldRank == newRank and not isInRound(newScore) and isInRound(oldScore)
if oldRank < newRank or onlyOldIsDue then return turns, oldKey, oldScore end
end
return newcomers, newKey, newScore
end
local function noteStart(entry, worker, tag)
local key = entry.key
callLater('HSET', base .. 'places$' .. worker, tag, cjson.encode({key, entry.attempt, entry.call}))
call('HINCRBY', running, key, '1')
local startUs = nextStartOf(key)
if entry.attempt ~= '' then callLater('HSET', taken, entry.attempt, format('%d\n%d\n', entry.score, startUs) .. worker .. '\n' .. tag) end
if startUs > 0 then call('ZADD', started, digits(startUs), key) end
if lines.notedWorker ~= worker then call('ZADD', workers, digits(now), worker) end
lines.notedWorker = worker
end
local function giveStartBack(key, startUs)
if every == 0 or tonumber(call('ZSCORE', started, key)) ~= startUs then return end
call('ZADD', started, digits(startUs - every), key)
call('ZADD', later, 'XX', '0', key)
end
local function isHeld(book, tag)
return call('HEXISTS', book, tag) == 1 or call('SISMEMBER', prefix .. 'arp:early:' .. book, tag) == 1
end
local requeuingWorkers = {}
local function checkSoon(worker)
if not requeuingWorkers[worker] then requeuingWorkers[worker], requeuingWorkers[#requeuingWorkers + 1] = true, worker end
end
local function scoreIfBack(attempt)
local score, startUs, worker, book, tag = string.match(call('HGET', taken, attempt) or '', '^(%d+)\n(%d+)\n(([^\n]*)\n[^\n]*)\n(.*)')
if not score or isHeld(book, tag) then return end
checkSoon(worker)
return tonumber(score), tag, tonumber(startUs)
end
local function checkPermits(worker, left)
local book, places = string.match(worker, '^[^\n]*'), base .. 'places$' .. worker
local all, count = call('HGETALL', places), 0
local hasEarly = all[1] and call('EXISTS', prefix .. 'arp:early:' .. book) == 1
for at = 1, #all, 2 do
local tag = all[at]
if hasEarly and isHeld(book, tag) or not hasEarly and call('HEXISTS', book, tag) == 1 then
count = count + 1
else
local key, attempt, name = unpack(cjson.decode(all[at + 1]))
callLater('HDEL', places, tag)
callLater('HDEL', taken, attempt)
if call('HINCRBY', running, key, '-1') <= 0 then callLater('HDEL', running, key) end
if most > 0 and call('ZREM', full, key) == 1 then rejoinRoundRobin(key) end
if name then left(name, book, tag) end
end
end
sendWrites()
if count > 0 then call('ZADD', workers, digits(now), worker) else call('ZREM', workers, worker) end
end
local function freePlaces(left)
if lines.worker then checkSoon(lines.worker) end
for _, worker in ipairs(requeuingWorkers) do checkPermits(worker, left) end
for _, worker in ipairs(call('ZRANGEBYSCORE', workers, '-inf', digits(now - PERMIT_CHECK_MS), 'LIMIT', 0, CHECKED_WORKERS)) do
checkPermits(worker, left)
end
end
local function seatDue(mostKeys)
local limits = most .. ' ' .. digits(every)
if state.limits ~= limits then
allowBoundedWrites(texts)
call('ZUNIONSTORE', later, 2, later, full, 'WEIGHTS', 0, 0)
call('DEL', full)
if every == 0 then call('UNLINK', started) end
state.limits = limits
end
for _, key in ipairs(call('ZRANGEBYSCORE', later, '-inf', digits(now), 'LIMIT', 0, mostKeys)) do
call('ZREM', later, key)
rejoinRoundRobin(key)
end
local outdated = every > 0 and call('ZCOUNT', started, '-inf', digits(nowUs - every - burstUs)) or 0
if outdated > 0 then call('ZREMRANGEBYRANK', started, 0, math.min(outdated, MAX_PRUNED_STARTS) - 1) end
end
local OWNER = -1
local families = base .. 'families'
local hasExclusionGroups
local function hasFamily(name)
if hasExclusionGroups == nil then hasExclusionGroups = call('EXISTS', families) == 1 end
return hasExclusionGroups and call('EXISTS', base .. 'family$' .. name) == 1
end
local function headOf(family) return firstIn(base .. 'family$' .. family) end
local function updateFamily(family, name, score)
local set = base .. 'family$' .. family
if score then call('ZADD', set, score, name) else call('ZREM', set, name) end
local head, headScore = firstIn(set)
if not head then
call('ZREM', families, family)
return
end
call('ZADD', families, 'NX', digits(now), family)
hasExclusionGroups = true
if headScore ~= OWNER and headScore < math.huge then return head end
end
local function removeFamilies()
for _, family in ipairs(call('ZRANGE', families, 0, -1)) do call('UNLINK', base .. 'family$' .. family) end
call('UNLINK', families)
end
local AWAY_MS = 5000
local SCHEDULED_MS = 15000
local cleanupBudget = 1000
local BEHIND_HEADER = 'arpeggio_behind'
local calls, timers, ended, outcomes = base .. 'calls', base .. 'timers', base .. 'ended', base .. 'outcomes'
local function setOf(survivor) return base .. 'merged$' .. survivor.merged end
local function groupOf(name)
local text = name and call('HGET', calls, name)
return text and cjson.decode(text) or nil
end
local function familyOf(name, group) return group.family or hasFamily(name) and name end
local function scoreInExclusionGroup(group)
local waiting, survivor = group.waiting, group.running
if survivor then return group.isOrdered and survivor.isReplaced and '+inf' or OWNER end
return waiting and (waiting.isLined and OWNER or waiting.dueAt <= now and not waiting.isAside and waiting.score or '+inf')
end
local function settleGroup(name, group)
local waiting, at = group.waiting, group.running and group.running.awayUntil
local family = familyOf(name, group)
local nextOwner = family and updateFamily(family, name, scoreInExclusionGroup(group))
if waiting and not waiting.isLined and not group.running then
if waiting.dueAt > now then
at = waiting.dueAt
elseif not family or nextOwner == name then
lineUp(group.key, waiting.mark, tonumber(waiting.score))
waiting.isLined = true
nextOwner = family and updateFamily(family, name, OWNER)
end
end
if at then call('ZADD', timers, digits(at), name) else call('ZREM', timers, name) end
if waiting or group.running then call('HSET', calls, name, cjson.encode(group)) else call('HDEL', calls, name) end
if nextOwner then return settleGroup(nextOwner, groupOf(nextOwner) or {family = family}) end
end
local EXCLUSION_CHECK_MS, EXCLUSION_BATCH_SIZE = 250, 50
local function checkFamilies()
if now - state.checkedAt < EXCLUSION_CHECK_MS then return end
for _, family in ipairs(call('ZRANGE', families, 0, EXCLUSION_BATCH_SIZE - 1)) do
local head = headOf(family) or family
state.checkedAt = now
call('ZADD', families, digits(now), family)
if call('HEXISTS', calls, head) == 0 then settleGroup(head, {family = family}) end
end
end
local function replacePrimary(group, gone)
if group.waiting then
local from, to = setOf(gone), setOf(group.waiting)
if call('ZCARD', from) > call('ZCARD', to) then from, to, group.waiting.merged = to, from, gone.merged end
local moved = call('ZRANGE', from, 0, -1, 'WITHSCORES')
for at = 1, #moved, 2 do call('ZADD', to, moved[at + 1], moved[at]) end
return call('UNLINK', from)
end
local successor = call(group.keepsLast and 'ZPOPMAX' or 'ZPOPMIN', setOf(gone))
if not successor[1] then return end
local score = rankOf(tonumber(call('ZSCORE', order, successor[1]))) * RANK + tonumber(successor[2])
local eta = group.includesScheduled and etaOf(readMessage(entryOf(successor[1]).text).headers) or 0
local dueAt = not gone.eta and gone.dueAt or now
group.waiting = {
mark = successor[1], score = digits(score), since = now, dueAt = math.max(dueAt, eta), eta = eta > dueAt and eta or nil, merged = gone.merged,
}
end
local function loseRunning(group)
local gone = group.running
group.running = nil
replacePrimary(group, gone)
end
local function merge(survivor, mark)
call('ZADD', setOf(survivor), digits(tonumber(call('ZSCORE', order, mark)) % RANK), mark)
state.merged = state.merged + 1
end
local function isSurvivorBack(group, message)
local survivor = group and group.running
if not survivor or survivor.id ~= message.id or survivor.mark then return false end
if survivor.isReplaced then return message.isRetry or lines.isPartOfReplacement(group, message) end
return message.retries > survivor.retries or not survivor.book or not isHeld(survivor.book, survivor.tag)
end
local function noteWhere(name, group, where)
local survivor = group.running
survivor.book, survivor.tag, survivor.mark, survivor.awayUntil = where.book, where.tag, where.mark, where.awayUntil
survivor.wasScheduled = where.wasScheduled
settleGroup(name, group)
end
local function admitCall(group, entry, unique, message)
local waiting = group.waiting
if group.running and group.running.id == message.headers[BEHIND_HEADER] then return merge(group.running, entry.mark) end
if (waiting or group.running) and message.isRetry then return merge(waiting or group.running, entry.mark) end
group.keepsLast, group.includesScheduled = unique.keepsLast, unique.includeScheduled
local joinsRunning = not waiting and group.running and not group.keepsLast and message.headers.parent_id ~= group.running.id
if joinsRunning then return merge(group.running, entry.mark) end
if not waiting then
waiting = {mark = entry.mark, score = digits(entry.score), since = now, merged = digits(nextNumber())}
group.waiting = waiting
else
if waiting.isLined then leaveLine(group.key, waiting.mark) end
merge(waiting, group.keepsLast and waiting.mark or entry.mark)
waiting.mark, waiting.isLined, waiting.isAside = group.keepsLast and entry.mark or waiting.mark, nil, nil
waiting.score = digits(math.min(tonumber(waiting.score), entry.score))
end
local dueAt = math.min(now + (unique.debounceMs or 0), waiting.since + (unique.maxDelayMs or 0))
local eta = waiting.mark ~= entry.mark and waiting.eta or waiting.mark == entry.mark and entry.eta or 0
waiting.dueAt, waiting.eta = math.max(dueAt, eta), eta > dueAt and eta or nil
settleGroup(entry.call, group)
end
local function noteTaken(entry, book, tag)
local group = groupOf(entry.call)
if not group then return false end
local id, retries = string.match(entry.attempt, '^(.*)%.([^.]*)$')
if group.waiting and group.waiting.mark == entry.mark then
group.running, group.waiting = {id = id, merged = group.waiting.merged}, nil
elseif not (group.running and group.running.mark == entry.mark) then
return false
end
group.running.retries = tonumber(retries) or 0
noteWhere(entry.call, group, {book = book, tag = tag})
return true
end
local function noteLeftWorker(name, book, tag)
local group = groupOf(name)
local survivor = group and group.running
if survivor and survivor.book == book and survivor.tag == tag then noteWhere(name, group, {awayUntil = now + AWAY_MS}) end
end
local function leaveGroup(entry)
local group = groupOf(entry.call)
if not group then return end
local waiting, survivor = group.waiting, group.running
if waiting and waiting.mark == entry.mark then
group.waiting = nil
replacePrimary(group, waiting)
elseif survivor and survivor.mark == entry.mark then
loseRunning(group)
else
if waiting then call('ZREM', setOf(waiting), entry.mark) end
if survivor then call('ZREM', setOf(survivor), entry.mark) end
end
settleGroup(entry.call, group)
end
local function textToSortAnew(entry)
local group = groupOf(entry.call)
local survivor = group and group.keepsLast and group.running
if not survivor then return entry.text end
if survivor.mark == entry.mark then noteWhere(entry.call, group, {awayUntil = now + AWAY_MS}) end
return call('ZSCORE', setOf(survivor), entry.mark) and withHeader(entry.text, BEHIND_HEADER, survivor.id) or entry.text
end
local function endTimers(mostTimers, isInSchedule)
for _, name in ipairs(call('ZRANGEBYSCORE', timers, '-inf', digits(now), 'LIMIT', 0, mostTimers)) do
local group = groupOf(name) or {}
local survivor = group.running
if survivor and survivor.awayUntil then
local mayCome = survivor.wasScheduled or lines.unsorted > 0
survivor.wasScheduled = isInSchedule(survivor.id) or nil
local forMs = survivor.wasScheduled and SCHEDULED_MS or mayCome and AWAY_MS
if forMs then survivor.awayUntil = now + forMs else loseRunning(group) end
end
settleGroup(name, group)
end
end
local function addEnded(set, outcome)
call('HSET', outcomes, set.merged, outcome)
call('RPUSH', ended, set.merged)
end
local function withoutField(text, name)
local changed = withField(text, name, 'null')
return changed and withoutField(changed, name) or text
end
local function nextMerged()
while cleanupBudget > 0 do
local number = call('LINDEX', ended, '0')
if not number then return end
local set = setOf({merged = number})
local mark, arrival = firstIn(set)
if mark and (tonumber(call('ZSCORE', order, mark)) or 0) % RANK == arrival then return mark, number end
if mark then
call('ZREM', set, mark)
else
call('LPOP', ended)
call('HDEL', outcomes, number)
end
cleanupBudget = cleanupBudget - 1
end
lines.hasWorkLeft = true
end
local function readMerged()
local mark, number = nextMerged()
if not mark then return end
local entry, outcome = entryOf(mark), call('HGET', outcomes, number) or ''
local text = outcome == '' and entry.text or withHeader(withoutField(withoutField(entry.text, 'expires'), 'eta'), 'arpeggio_merged', outcome)
return entry, text, function()
call('ZREM', setOf({merged = number}), mark)
forget(entry)
end
end
function lines.endSurvivor(name, id, outcome, isUnshared)
local group = groupOf(name)
if not (group and group.running and group.running.id == id) then return false end
local copy = group.running.mark
local isAwaited = copy or call('EXISTS', setOf(group.running)) == 1
if isAwaited and outcome == nil then return true end
allowBoundedWrites(texts)
if copy then
leaveLine(group.key, copy)
merge(group.running, copy)
end
if isAwaited and outcome and (group.keepsLast or not isUnshared) then
addEnded(group.running, outcome)
group.running = nil
else
loseRunning(group)
end
settleGroup(name, group)
return false
end
local separated = base .. 'separated'
local SEPARATED_SECONDS = 86400
local function recordSeparated(task, header)
if not header then return end
local count = tonumber(string.match(call('HGET', separated, task) or '0', '^%d+')) + 1
call('HSET', separated, task, digits(count) .. ' ' .. string.sub(header, 1, 200))
call('EXPIRE', separated, SEPARATED_SECONDS)
end
local function continues(group, message)
local survivor = group and group.running
if not survivor then return false end
return survivor.id == message.id and message.isRetry or lines.isPartOfReplacement(group, message)
end
local function firstNameInUse(names)
for _, name in ipairs(names) do
local group = groupOf(name)
if group or hasFamily(name) then return name, group end
end
return names[1]
end
local function findAmongEqualCalls(message, names, headers)
local family, group = firstNameInUse(names)
local isFamily = hasFamily(family)
if not (group or isFamily) then return family, nil, {headers = headers} end
local owner = isFamily and headOf(family) or family
local ownerGroup = owner == family and group or groupOf(owner)
if continues(ownerGroup, message) then return owner, ownerGroup end
if group and group.headers == headers then return family, group end
local name = redis.sha1hex(family .. (headers or ''))
local header = ownerGroup and differingHeader(ownerGroup.headers, headers)
return name, groupOf(name), {headers = headers, family = family, separatedBy = header}
end
local function findInStrictOrder(message, key, names, headers)
local family = redis.sha1hex('order' .. plainKeyOf(key))
local owner = headOf(family)
local ownerGroup = groupOf(owner)
if continues(ownerGroup, message) and not ownerGroup.running.isReplaced then return owner, ownerGroup end
local fields = {headers = headers, family = family, isOrdered = true}
if not names then return redis.sha1hex(family .. digits(nextNumber())), nil, fields end
fields.sharedName = names[1]
if ownerGroup and ownerGroup.sharedName == names[1] then fields.separatedBy = differingHeader(ownerGroup.headers, headers) end
for at, name in ipairs(names) do names[at] = headers and redis.sha1hex(name .. headers) or name end
local name, group = firstNameInUse(names)
if group and group.headers ~= headers then name, group = firstNameInUse({redis.sha1hex(name)}) end
return name, group, fields
end
local function findGroup(message, key, names, rule, isOrdered)
local headers = names and applicationHeadersOf(message, rule)
if isOrdered then return findInStrictOrder(message, key, names, headers) end
if names then return findAmongEqualCalls(message, names, headers) end
end
local function newGroup(key, fields, task)
local first = not fields.isOrdered and fields.family and not hasFamily(fields.family) and groupOf(fields.family)
if first then
updateFamily(fields.family, fields.family, '+inf')
if first.waiting then lines.putBack(first.waiting.mark) end
settleGroup(fields.family, first)
end
recordSeparated(task, fields.separatedBy)
return {key = key, headers = fields.headers, family = fields.family, isOrdered = fields.isOrdered, sharedName = fields.sharedName}
end
function lines.addRuleCounts(reading)
reading.keyed, reading.missingKey = state.keyed > 0 and state.keyed or nil, state.missingKey > 0 and state.missingKey or nil
local all = call('HGETALL', separated)
for at = 1, #all, 2 do
local count, header = string.match(all[at + 1], '^(%d+) (.*)')
reading.separatedByHeader = reading.separatedByHeader or {}
reading.separatedByHeader[all[at]] = {header = header, calls = tonumber(count)}
end
return reading
end
local function leaseEndOf(survivor) return now + (survivor.isCancelled and 30000 or 3600000) end
local function cancel(survivor)
survivor.isCancelled = true
if survivor.isReplaced and survivor.awayUntil then survivor.awayUntil = leaseEndOf(survivor) end
end
function lines.noteCancelled(name, id)
local group = groupOf(name)
if not (group and group.running and group.running.id == id) then return end
cancel(group.running)
settleGroup(name, group)
end
function lines.noteReplaced(name, id)
local group = groupOf(name)
local survivor = group and group.running
if not survivor or survivor.id ~= id then return end
survivor.isReplaced, survivor.replacedAt = true, now
noteWhere(name, group, survivor.mark and {mark = survivor.mark} or {awayUntil = leaseEndOf(survivor)})
end
function lines.isPartOfReplacement(group, message)
local survivor, header = group and group.running, message.headers['arpeggio_replaced_calls']
if not (survivor and survivor.isReplaced and type(header) == 'string') then return false end
local isJson, replaced = pcall(cjson.decode, header)
for _, each in ipairs(tableIn(isJson and replaced)) do
if tableIn(each)[2] == survivor.id then return true end
end
return false
end
local function nextDuplicateIds(survivor)
local PAGE_SIZE, NEWEST, MAX_BYTES = 200, 50, 1024 * 1024
local set, ids = setOf(survivor), {}
local function collect(marks)
local bytes = 0
for at, mark in ipairs(marks) do
local entry = entryOf(mark)
local message = entry and readMessage(entry.text)
local isWanted = message and message.headers.ignore_result ~= true and not message.headers['arpeggio_key']
if isWanted and message.id ~= survivor.id then ids[#ids + 1] = message.id end
bytes = bytes + (entry and #entry.text or 0)
if bytes > MAX_BYTES then return at end
end
return #marks
end
local older = call('ZCARD', set) - collect(call('ZREVRANGE', set, 0, NEWEST - 1))
local offset = (survivor.pollOffset or 0) < older and survivor.pollOffset or 0
if older > 0 then offset = offset + collect(call('ZRANGE', set, offset, math.min(older, offset + PAGE_SIZE - NEWEST) - 1)) end
survivor.pollOffset = offset
return ids
end
function lines.pollSurvivor(name, group, isActive)
local survivor = group.running
if isActive and survivor.isReplaced and survivor.awayUntil then survivor.awayUntil = leaseEndOf(survivor) end
local ids = {}
if now - (survivor.polledAt or 0) >= 1000 * 0.9 then ids, survivor.polledAt = nextDuplicateIds(survivor), now end
settleGroup(name, group)
return ids[1] and ids or nil
end
local function groupNameOf(id)
local MAX_RETRIES, MAX_PAGES = 100, 20
for _, mark in ipairs(lines.marksOf(id, 8)) do
local name = entryOf(mark).call
local group = groupOf(name) or {}
for _, survivor in pairs({group.waiting, group.running}) do
if survivor.mark == mark or call('ZSCORE', setOf(survivor), mark) then return name end
end
end
local function isPrimaryOf(text) return text and (cjson.decode(text).running or {}).id == id end
for retries = 0, MAX_RETRIES do
local worker, tag = string.match(call('HGET', taken, id .. '.' .. retries) or '', '^%d+\n%d+\n([^\n]*\n[^\n]*)\n(.*)')
local name = worker and cjson.decode(call('HGET', base .. 'places$' .. worker, tag) or '[]')[3]
if name and isPrimaryOf(call('HGET', calls, name)) then return name end
end
local cursor, quoted = '0', cjson.encode(id)
for _ = 1, MAX_PAGES do
local page = call('HSCAN', calls, cursor, 'COUNT', 1000)
for at = 2, #page[2], 2 do
if string.find(page[2][at], quoted, 1, true) and isPrimaryOf(page[2][at]) then return page[2][at - 1] end
end
cursor = page[1]
if cursor == '0' then return end
end
end
function lines.revokeGroup(id)
local name = groupNameOf(id)
if not name then return false end
local group = groupOf(name)
local waiting, survivor = group.waiting, group.running
local outcome = cjson.encode({
into = survivor and survivor.id or id, status = 'FAILURE', isRevoked = true,
result = {exc_type = 'TaskRevokedError', exc_message = {'revoked'}, exc_module = 'celery.exceptions'},
})
local function revoke(each)
if each.mark then
leaveLine(group.key, each.mark)
unseatIfEmpty(group.key)
call('ZADD', setOf(each), digits(tonumber(call('ZSCORE', order, each.mark)) % RANK), each.mark)
end
addEnded(each, outcome)
end
if waiting then revoke(waiting) end
if survivor then
revoke(survivor)
cancel(survivor)
survivor.isRevoked, survivor.merged = true, digits(nextNumber())
end
group.waiting, group.running = nil, survivor and not survivor.mark and survivor or nil
settleGroup(name, group)
return true, survivor and survivor.id
end
local aside = base .. 'aside'
local function positionOf(entry)
if not entry.call then return tonumber(call('ZSCORE', order, entry.mark)) end
local group = groupOf(entry.call) or {}
local waiting = group.waiting
if waiting and waiting.mark == entry.mark and waiting.isLined then return tonumber(waiting.score), group end
end
local function isAwaited(name, group)
return call('EXISTS', setOf(group.waiting)) == 1 or not group.isOrdered and familyOf(name, group)
end
local function setAsideInExclusionGroup(entry, isAside)
local group = groupOf(entry.call)
local waiting = group and group.isOrdered and group.waiting
if not (waiting and waiting.mark == entry.mark) or isAside and isAwaited(entry.call, group) then return false end
if waiting.isLined then leaveLine(entry.key, entry.mark) end
waiting.isLined, waiting.isAside = nil, isAside or nil
settleGroup(entry.call, group)
unseatIfEmpty(entry.key)
return true
end
function lines.setAside(mark, forMs)
if not call('ZSCORE', aside, mark) and not setAsideInExclusionGroup(entryOf(mark), true) then
local entry = entryOf(mark)
local score, group = positionOf(entry)
if not (score and call('ZSCORE', lineOf(entry.key), mark)) or group and isAwaited(entry.call, group) then return end
leaveLine(entry.key, mark)
unseatIfEmpty(entry.key)
end
call('ZADD', aside, digits(now + forMs), mark)
end
function lines.putBack(mark)
local entry = call('ZREM', aside, mark) == 1 and entryOf(mark)
local score = entry and not setAsideInExclusionGroup(entry, false) and positionOf(entry)
if score then lineUp(entry.key, mark, score) end
end
function lines.putBackDue(mostMarks)
local marks = call('ZRANGEBYSCORE', aside, '-inf', digits(now), 'LIMIT', 0, mostMarks)
for _, mark in ipairs(marks) do lines.putBack(mark) end
return #marks == mostMarks
end
local PORTION, PORTION_BYTES = 200, 256 * 1024
local sorting, schedule
local function openSchedule()
local base, marked, rules = prefix .. 'arp:eta:', prefix .. 'arp:marked', prefix .. 'arp:traffic'
local names, queues, off, revoked = base .. 'names', base .. 'queues', base .. 'off', base .. 'revoked'
local time = redis.call('TIME')
local now = time[1] * 1000 + time[2] / 1000
local function whole(number) return string.format('%.0f', math.ceil(number)) end
local function keysOf(queue) return base .. 'entries:' .. queue, base .. 'due:' .. queue, base .. 'lent:' .. queue end
local function isOff(queue) return redis.call('SISMEMBER', off, queue) == 1 end
local function firstOf(key) return tonumber(redis.call('ZRANGE', key, 0, 0, 'WITHSCORES')[2]) or math.huge end
local function inMs(at) return at == math.huge and -1 or math.max(0, math.ceil(at - now)) end
local function noteFirst(queue)
local _, due, lent = keysOf(queue)
local first = firstOf(due)
if first < math.huge and isOff(queue) then first = 0 end
first = math.min(first, firstOf(lent))
if first == math.huge then redis.call('ZREM', queues, queue) else redis.call('ZADD', queues, whole(first), queue) end
end
local function named(start)
return redis.call('ZRANGEBYLEX', names, '[' .. start .. '\n', '(' .. start .. '\v', 'LIMIT', 0, 200)
end
local function placeIn(name) return string.match(name, '\n(%x+)\n([^\n]*)$') end
local function read(queue, mark)
local entry = redis.call('HGET', (keysOf(queue)), mark)
if not entry then return end
local at = string.find(entry, '\n', 1, true)
local head = cjson.decode(string.sub(entry, 1, at - 1))
return string.sub(entry, at + 1), head[1], head[2], head[3]
end
local function remove(queue, mark, name)
local entries, due, lent = keysOf(queue)
if name then redis.call('ZREM', names, name) end
redis.call('HDEL', entries, mark)
return redis.call('ZREM', due, mark) + redis.call('ZREM', lent, mark)
end
local function drop(queue, mark) return remove(queue, mark, (select(2, read(queue, mark)))) end
local function markFor(queue, start)
for _, name in ipairs(named(start)) do
local mark, home = placeIn(name)
if home == queue then return mark end
end
local mark = start
repeat mark = string.sub(redis.sha1hex(mark), 1, 12) until redis.call('HEXISTS', (keysOf(queue)), mark) == 0
return mark
end
local function put(queue, list, start, delayMs, text)
local entries, due, lent = keysOf(queue)
local mark = markFor(queue, start)
local name = start .. '\n' .. mark .. '\n' .. queue
local cutoffMs = tonumber(redis.call('HGET', prefix .. 'arp:revoke-cutoffs', 'headers\n' .. queue))
cutoffMs = cutoffMs and math.min(cutoffMs, math.floor(now) - 10800000)
redis.call('HSET', entries, mark, cjson.encode({name, list, cutoffMs}) .. '\n' .. text)
redis.call('ZADD', names, 0, name)
redis.call('ZADD', due, whole(now + delayMs), mark)
redis.call('ZREM', lent, mark)
noteFirst(queue)
end
local function giveStartBack(queue)
local every = tonumber(string.match(redis.call('HGET', rules, queue) or '', '^%d+ %d+ (%d+)')) or 0
local key = rules .. ':next:' .. queue
if every > 0 and redis.call('EXISTS', key) == 1 then redis.call('DECRBY', key, whole(every)) end
end
local function isRevoked(id)
return redis.call('ZSCORE', marked, id) or (tonumber(redis.call('ZSCORE', revoked, id)) or 0) > now - 10800000
end
return {put = put, isOff = isOff, isRevoked = isRevoked, named = named, now = now}
end
local function isScheduled(message, list)
local eta = message.id and etaOf(message.headers)
if not eta or eta <= now then return false end
schedule = schedule or openSchedule()
if schedule.isOff(queue) or schedule.isRevoked(message.id) then return false end
local copy = list == '' and message.retries .. ' ' .. message.headers.eta or digits(nowUs) .. ' ' .. digits(nextNumber())
schedule.put(queue, list, cjson.encode(message.id) .. '\n' .. cjson.encode(copy), eta - schedule.now, message.text)
return true
end
local function isRevokedAndEarly(message)
if (etaOf(message.headers) or 0) <= now then return false end
schedule = schedule or openSchedule()
return schedule.isRevoked(message.id)
end
function lines.admit(text, from)
sorting = sorting or cjson.decode(sortingText)
local message = readMessage(text)
local key = keyOf(message, sorting)
local unique = message.id and sorting.unique[message.task or false]
local names, lacksKey
if unique then names, lacksKey = callNamesOf(message, key, unique) end
local name, group, fields = findGroup(message, key, names, unique, sorting.strictOrder and message.id and key ~= NO_KEY)
local isSurvivor = isSurvivorBack(group, message)
if not isSurvivor and continues(group, message) and group.running.isReplaced then name, group = nil, nil end
key = group and group.key or spellingInUse(key)
local waitsHere = names and name and unique.includeScheduled and not (isSurvivor or message.isRetry)
if waitsHere and isRevokedAndEarly(message) then name, waitsHere = nil, false end
if not waitsHere and isScheduled(message, from.isRabbit and '' or prefix .. queue .. from.ending) then
if isSurvivor then noteWhere(name, group, {awayUntil = now + SCHEDULED_MS, wasScheduled = true}) end
return false
end
local before, tag, startUs = scoreIfBack(message.attempt)
local hasYielded, isRequeued = false, false
if before then hasYielded, isRequeued = isSentBack(message.headers, tag) end
if before and (hasYielded and not isRequeued or message.headers['arpeggio_unbegun'] == tag) then giveStartBack(key, startUs) end
local keepsPosition = not (isRequeued or hasYielded and key == NO_KEY)
local entry = {text = text, key = key, ending = from.ending, attempt = message.attempt, call = name}
entry.eta = waitsHere and etaOf(message.headers)
if (sorting.key or unique and unique.key) and not (before or message.isRetry) then
state.keyed = state.keyed + 1
if lacksKey or sorting.key and key == NO_KEY then state.missingKey = state.missingKey + 1 end
end
entry.score = keepsPosition and before or (before and rankOf(before) or from.rank) * RANK + nextNumber()
keep(entry, message.id or '?')
if type(message.headers['arpeggio_merged']) == 'string' then
local set = {merged = digits(nextNumber())}
call('ZADD', setOf(set), digits(entry.score % RANK), entry.mark)
addEnded(set, '')
elseif name and not isSurvivor then
local merged = state.merged
admitCall(group or newGroup(key, fields, message.task), entry, names and unique or {}, message)
if state.merged > merged then call('HDEL', separated, message.task or '') end
else
lineUp(key, entry.mark, entry.score, before and not hasYielded)
if isSurvivor then noteWhere(name, group, {mark = entry.mark}) end
end
return before ~= nil
end
local function sortList(list, from, length)
local left, bytes, page, isBack = math.min(length, PORTION), PORTION_BYTES, 1, false
while left > 0 and bytes > 0 do
local part, count, longest = call('LRANGE', list, -math.min(page, left), -1), 0, 1
while count < #part and bytes > 0 do
local text = part[#part - count]
isBack = lines.admit(text, from)
count, bytes, longest = count + 1, bytes - #text, math.max(longest, #text)
end
call('LTRIM', list, 0, -count - 1)
left, length, page = count > 0 and left - count or 0, length - count, math.max(1, math.min(page * 8, math.floor(bytes / longest)))
end
return length, length > 0 and isBack
end
local function remove(entry)
leaveLine(entry.key, entry.mark)
call('ZREM', aside, entry.mark)
leaveGroup(entry)
forget(entry)
unseatIfEmpty(entry.key)
end
function lines.remove(mark)
local entry = entryOf(mark)
if entry then remove(entry) end
return entry and entry.text
end
local function unparkBatch()
local bytes = PORTION_BYTES
for _ = 1, PORTION do
local entry, text, removeMerged = readMerged()
local mark = call('EXISTS', ended) == 0 and call('ZRANGE', order, '-1', '-1')[1]
entry = entry or mark and entryOf(mark)
if not entry then break end
text = text or sortingText and textToSortAnew(entry) or entry.text
call('RPUSH', prefix .. queue .. entry.ending, text)
if removeMerged then removeMerged() else remove(entry) end
bytes = bytes - #text
if bytes <= 0 then break end
end
ring(prefix .. 'arp:bell:' .. queue)
end
local function removeAll()
for _, worker in ipairs(call('ZRANGE', workers, 0, -1)) do call('UNLINK', base .. 'places$' .. worker) end
call('UNLINK', base .. 'state', newcomers, turns, full, later, started, running, taken, workers, calls, timers, outcomes, aside)
call('UNLINK', separated)
removeFamilies()
call('SREM', prefix .. 'arp:lined', queue)
lines.isRemoved = true
end
function lines.follow()
local wanted = sortingText and redis.sha1hex(sortingText)
if state.sorting ~= wanted then
allowBoundedWrites(texts)
state.sorting = ''
if call('EXISTS', texts, ended) > 0 then unparkBatch() end
if call('EXISTS', texts, ended) > 0 then return false end
if not wanted then return removeAll() end
call('SADD', prefix .. 'arp:lined', queue)
call('UNLINK', separated)
state.sorting, state.keyed, state.missingKey = wanted, 0, 0
end
return true
end
function lines.tend(endings, worker)
lines.worker, lines.unsorted, lines.isOpen = worker, 0, lines.follow()
local keys = {}
for at, ending in ipairs(endings) do keys[at] = prefix .. queue .. ending end
local unseen = call('EXISTS', unpack(keys))
if unseen > 0 or call('EXISTS', texts, workers, timers, families) > 0 then allowBoundedWrites(texts) end
local isSorting = lines.isOpen
for at, ending in ipairs(endings) do
local length = unseen > 0 and redis.pcall('LLEN', keys[at]) or 0
if length ~= 0 then unseen = unseen - 1 end
if type(length) == 'number' and length > 0 then
local mayBeBack = false
if isSorting then length, mayBeBack = sortList(keys[at], {ending = ending, rank = tonumber(string.match(ending, '%d$') or 0)}, length) end
if mayBeBack then lines.isOpen = false end
lines.unsorted = lines.unsorted + length
end
end
lines.hasWorkLeft = not lines.isRemoved and (lines.unsorted > 0 or not lines.isOpen)
if not lines.isOpen then return end
freePlaces(noteLeftWorker)
seatDue(PORTION)
checkFamilies()
endTimers(PORTION, function(id)
schedule = schedule or openSchedule()
return schedule.named(cjson.encode(id))[1] ~= nil
end)
end
local DUPLICATES_FIRST_MS = 1000
local WAITING_MS, EMPTY_MS = 250, 1000
local MAX_SKIPPED_KEYS = 100
local SAMPLED_KEYS = 100
local passed, skippedCount, refusesDuplicates = {}, 0, false
local skippedWithoutKey = 0
local function takeDuplicate(mayRun)
local entry, text, removeMerged
if not refusesDuplicates then entry, text, removeMerged = readMerged() end
refusesDuplicates = not (entry and mayRun(text))
if refusesDuplicates then
state.mergedSince = 0
return
end
if now - state.mergedSince > 2 * DUPLICATES_FIRST_MS then state.mergedSince = now end
removeMerged()
return text
end
function lines.expedite(mark, id)
local entry = entryOf(mark)
lines.remove(mark)
entry.call, entry.score = nil, nextNumber()
keep(entry, id)
if not lines.expedited then
lines.expedited = {merged = digits(nextNumber())}
addEnded(lines.expedited, '')
end
call('ZADD', setOf(lines.expedited), digits(entry.score), entry.mark)
end
local function takeFromNextKey(book, tag, mayRun)
while skippedCount < MAX_SKIPPED_KEYS do
local set, key, seatScore = nextSeat()
if not set then return end
call('ZREM', set, key)
local at = key == NO_KEY and skippedWithoutKey or 0
local firstTwo = call('ZRANGE', lineOf(key), at == 0 and '0' or at, at == 0 and '1' or at + 1, 'WITHSCORES')
local entry = firstTwo[1] and not isHeldBack(key) and entryOf(firstTwo[1])
if entry and mayRun(entry.text) then
if lines.isDiscarded and lines.isDiscarded(entry.text) then
call('ZADD', set, digits(seatScore), key)
return lines.remove(entry.mark)
end
local isDue, roundEnd = isInRound(seatScore)
if not isDue then state[roundEnd] = state.number end
entry.score = tonumber(firstTwo[2])
leaveLine(key, entry.mark)
forget(entry, callLater)
noteStart(entry, lines.worker, tag)
if firstTwo[3] then seat(turns, key, tonumber(firstTwo[4])) end
local isSurvivor = entry.call and noteTaken(entry, book, tag)
return isSurvivor and withHeader(entry.text, 'arpeggio_unique', entry.call .. ' ' .. queue) or entry.text, key
end
if entry and at == 0 then passed[#passed + 1] = {set, key, seatScore} end
if entry and key == NO_KEY and firstTwo[3] then
skippedWithoutKey = at + 1
seat(turns, key, tonumber(firstTwo[4]))
end
skippedCount = skippedCount + 1
end
end
function lines.take(book, tag, mayStart, mayRun)
if not lines.isOpen or lines.isPaused then return end
local mergedMs = now - state.mergedSince
local keysGoFirst = mergedMs > DUPLICATES_FIRST_MS and mergedMs <= 2 * DUPLICATES_FIRST_MS
local text, key
if mayStart and keysGoFirst then text, key = takeFromNextKey(book, tag, mayRun) end
text = text or takeDuplicate(mayRun)
if text or not mayStart then return text, key end
return takeFromNextKey(book, tag, mayRun)
end
lines.hasRate = every > 0
function lines.finish()
sendWrites()
for _, each in ipairs(passed) do call('ZADD', each[1], digits(each[3]), each[2]) end
passed = {}
end
function lines.nextRank()
if not lines.isOpen then return end
if not refusesDuplicates and call('EXISTS', ended) == 1 then return 0 end
local _, _, score = nextSeat()
return score and rankOf(score)
end
function lines.nextText()
local _, key = nextSeat()
local mark = key and firstIn(lineOf(key))
local entry = mark and entryOf(mark)
return entry and entry.text
end
function lines.hasMerged() return lines.isOpen and not lines.isPaused and nextMerged() ~= nil end
function lines.hasTurns() return lines.isOpen and call('EXISTS', newcomers, turns) > 0 end
function lines.nextInMs()
local _, rateAt = firstIn(later)
local _, timerAt = firstIn(timers)
return math.max(0, math.min(rateAt or math.huge, timerAt or math.huge) - now)
end
function lines.againMs()
if lines.hasWorkLeft then return 0 end
return call('EXISTS', texts) == 0 and EMPTY_MS or math.max(5, math.min(WAITING_MS, lines.nextInMs()))
end
local function startsOfKey(key, withinMs)
local byRate = every > 0 and key ~= NO_KEY and math.floor((nowUs + withinMs * 1000 - nextStartOf(key)) / every) + 1 or math.huge
return math.max(0, math.min(call('ZCARD', lineOf(key)), freePlacesOf(key), byRate))
end
function lines.startsWithin(withinMs)
local starts = nextMerged() and 1 or 0
if most == 0 and every == 0 then return starts + state.lined end
local ofKeys = startsOfKey(NO_KEY, withinMs)
for set, upTo in pairs({[newcomers] = '+inf', [turns] = '+inf', [later] = digits(now + withinMs)}) do
local keys, sum = call('ZRANGEBYSCORE', set, '-inf', upTo, 'LIMIT', 0, SAMPLED_KEYS), 0
for _, key in ipairs(keys) do sum = sum + (key == NO_KEY and 0 or startsOfKey(key, withinMs)) end
if #keys > 0 then ofKeys = ofKeys + math.ceil(sum * call('ZCOUNT', set, '-inf', upTo) / #keys) end
end
return starts + math.min(ofKeys, state.lined)
end
function lines.count() return call('HLEN', texts) end
function lines.hasRoom() return state.bytes < tonumber(mostBytes or 0) end
function lines.room() return math.max(0, tonumber(mostBytes or 0) - state.bytes) end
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
"""

# The launcher and its pod
OLDEST_CELERY = "5.2"
NEWEST_CELERY = "5.7"
UNFIT_EXIT_CODE = 78
ROUTE_ATTRIBUTE = "arpeggio_route"
DESCRIBE_OPTION = "--describe"
DESCRIPTION_BEGUN = "arpeggio: importing the app"
DESCRIPTION_MARK = "arpeggio: the app is "

# The verdicts on the settings of an app (core/celery/settings/app-settings.ts)
KNOWN_SETTINGS = ["broker_url","broker_read_url","broker_write_url","broker_host","broker_port","broker_user","broker_password","broker_vhost","broker_transport","broker_use_ssl","result_backend","redis_host","redis_port","redis_db","redis_username","redis_password","redis_backend_use_ssl","result_backend_always_retry","redis_socket_timeout","broker_connection_retry_on_startup","broker_connection_max_retries","broker_heartbeat","control_queue_exclusive","control_queue_durable","task_acks_late","task_publish_retry_policy","worker_concurrency","worker_autoscaler","worker_pool","worker_prefetch_multiplier","worker_enable_prefetch_count_reduction","worker_eta_task_limit","worker_cancel_long_running_tasks_on_connection_loss","worker_soft_shutdown_timeout","worker_enable_soft_shutdown_on_idle","beat_schedule_filename","task_acks_on_failure_or_timeout","task_acks_on_failure","task_acks_on_timeout","task_reject_on_worker_lost","task_default_rate_limit","worker_disable_rate_limits","accept_content","result_serializer","security_key","security_key_password","security_certificate","security_cert_store","security_digest","task_ignore_result","result_expires","result_failure_expires","worker_enable_remote_control","control_exchange","worker_max_tasks_per_child","worker_max_memory_per_child","worker_direct","worker_state_db","beat_scheduler","cache_backend","cache_backend_options","result_exchange","result_exchange_type","result_persistent","database_url","database_engine_options","database_engine_callback","database_short_lived_sessions","database_table_schemas","database_table_names","database_create_tables_at_setup","arangodb_backend_settings","couchbase_backend_settings","mongodb_backend_settings","dynamodb_endpoint_url","azureblockblob_container_name","azureblockblob_base_path","azureblockblob_retry_initial_backoff_sec","azureblockblob_retry_increment_base","azureblockblob_retry_max_attempts","azureblockblob_connection_timeout","azureblockblob_read_timeout","cassandra_servers","cassandra_port","cassandra_keyspace","cassandra_table","cassandra_entry_ttl","cassandra_read_consistency","cassandra_write_consistency","cassandra_auth_provider","cassandra_auth_kwargs","cassandra_options","cassandra_bundle_path","cassandra_secure_bundle_path","cosmosdbsql_database_name","cosmosdbsql_collection_name","cosmosdbsql_consistency_level","cosmosdbsql_max_retry_attempts","cosmosdbsql_max_retry_wait_time","elasticsearch_retry_on_timeout","elasticsearch_max_retries","elasticsearch_timeout","elasticsearch_save_meta_as_text","gcs_bucket","gcs_project","gcs_base_path","gcs_ttl","gcs_threadpool_maxsize","firestore_project","s3_access_key_id","s3_secret_access_key","s3_bucket","s3_base_path","s3_endpoint_url","s3_region","enable_utc","timezone","imports","include","override_backends","beat_schedule","beat_max_loop_interval","beat_sync_every","beat_cron_starting_deadline","beat_enable_remote_control","beat_remote_control_max_tick_age","broker_transport_options","broker_connection_timeout","broker_connection_retry","broker_channel_error_retry","broker_failover_strategy","broker_heartbeat_checkrate","broker_login_method","broker_native_delayed_delivery_queue_type","broker_pool_limit","broker_pool_acquire_timeout","control_queue_ttl","control_queue_expires","event_exchange","event_serializer","event_queue_prefix","event_queue_ttl","event_queue_expires","event_queue_exclusive","event_queue_durable","redis_max_connections","redis_socket_connect_timeout","redis_retry_on_timeout","redis_socket_keepalive","redis_client_name","redis_backend_health_check_interval","redis_backend_credential_provider","result_accept_content","result_cache_max","result_compression","result_extended","result_chord_expires","result_chord_retry_interval","result_chord_join_timeout","result_backend_transport_options","result_backend_thread_safe","result_backend_max_retries","result_backend_base_sleep_between_retries_ms","result_backend_max_sleep_between_retries_ms","task_queues","task_routes","task_default_queue","task_default_queue_type","task_default_exchange","task_default_exchange_type","task_default_routing_key","task_default_delivery_mode","task_default_priority","task_queue_max_priority","task_inherit_parent_priority","task_create_missing_queues","task_create_missing_queue_type","task_create_missing_queue_exchange_type","task_protocol","task_serializer","task_compression","task_publish_retry","task_send_sent_event","task_annotations","task_time_limit","task_soft_time_limit","task_track_started","task_retry_on_worker_lost","task_store_errors_even_if_ignored","task_allow_error_cb_on_chord_header","task_remote_tracebacks","task_repr_maxlevels","task_always_eager","task_eager_propagates","task_store_eager_result","worker_pool_start_method","worker_pool_putlocks","worker_pool_restarts","worker_proc_alive_timeout","worker_lost_wait","worker_disable_prefetch","worker_deduplicate_successful_tasks","worker_detect_quorum_queues","worker_send_task_events","worker_agent","worker_consumer","worker_timer","worker_timer_precision","worker_hijack_root_logger","worker_log_color","worker_log_format","worker_log_datefmt","worker_task_log_format","worker_task_log_datefmt","worker_redirect_stdouts","worker_redirect_stdouts_level","broker_transport_options.visibility_timeout","broker_transport_options.ack_emulation","broker_transport_options.unacked_key","broker_transport_options.unacked_index_key","broker_transport_options.unacked_mutex_key","broker_transport_options.global_keyprefix","broker_transport_options.sep","broker_transport_options.priority_steps","broker_transport_options.master_name","broker_transport_options.sentinel_kwargs","broker_transport_options.socket_timeout","broker_transport_options.fanout_prefix","broker_transport_options.confirm_publish","broker_transport_options.polling_interval","broker_transport_options.unacked_mutex_expire","broker_transport_options.unacked_restore_limit","broker_transport_options.unacked_restore_interval","broker_transport_options.unacked_restore_throttle","broker_transport_options.queue_order_strategy","broker_transport_options.fanout_patterns","broker_transport_options.body_encoding","broker_transport_options.deadletter_queue","broker_transport_options.client_name","broker_transport_options.max_connections","broker_transport_options.health_check_interval","broker_transport_options.retry_on_timeout","broker_transport_options.socket_connect_timeout","broker_transport_options.socket_keepalive","broker_transport_options.socket_keepalive_options","broker_transport_options.min_other_sentinels","broker_transport_options.max_retries","broker_transport_options.interval_start","broker_transport_options.interval_step","broker_transport_options.interval_max","broker_transport_options.connect_retries_timeout","broker_transport_options.errback","broker_transport_options.callback","broker_transport_options.client_properties","broker_transport_options.confirm_timeout","broker_transport_options.read_timeout","broker_transport_options.write_timeout","broker_transport_options.socket_settings","broker_transport_options.channel_max","broker_transport_options.frame_max","broker_transport_options.locale","result_backend_transport_options.global_keyprefix","result_backend_transport_options.master_name","result_backend_transport_options.sentinel_kwargs","result_backend_transport_options.retry_policy","result_backend_transport_options.result_chord_ordered","result_backend_transport_options.additional_connection_errors","result_backend_transport_options.min_other_sentinels","result_backend_transport_options.visibility_timeout"]
REPLACED_SETTINGS = {
    "broker_url": "broker of the connection",
    "broker_read_url": "broker of the connection",
    "broker_write_url": "broker of the connection",
    "broker_host": "broker of the connection",
    "broker_port": "broker of the connection",
    "broker_user": "broker of the connection",
    "broker_password": "broker of the connection",
    "broker_vhost": "broker of the connection",
    "broker_transport": "broker of the connection",
    "broker_use_ssl": "the scheme and ca.crt of the connection",
    "result_backend": "results of the connection",
    "redis_host": "results of the connection",
    "redis_port": "results of the connection",
    "redis_db": "results of the connection",
    "redis_username": "results of the connection",
    "redis_password": "results of the connection",
    "redis_backend_use_ssl": "the scheme and ca.crt of the connection",
    "result_backend_always_retry": "True",
    "redis_socket_timeout": "15 seconds",
    "broker_connection_retry_on_startup": "retries without end",
    "broker_connection_max_retries": "retries without end",
    "broker_heartbeat": "30 seconds",
    "control_queue_exclusive": "an exclusive, transient queue",
    "control_queue_durable": "an exclusive, transient queue",
    "task_acks_late": "spec.acks",
    "task_publish_retry_policy": "retries until the broker is back",
    "worker_concurrency": "spec.concurrency",
    "worker_autoscaler": "spec.autoscaling",
    "worker_pool": "celery.pool",
    "worker_prefetch_multiplier": "spec.prefetch",
    "worker_enable_prefetch_count_reduction": "False",
    "worker_eta_task_limit": "None",
    "worker_cancel_long_running_tasks_on_connection_loss": "False",
    "worker_soft_shutdown_timeout": "spec.drainTimeout",
    "worker_enable_soft_shutdown_on_idle": "spec.drainTimeout",
    "beat_schedule_filename": "a record in Redis",
    "broker_transport_options.visibility_timeout": "ten years",
    "broker_transport_options.ack_emulation": "a record of messages for each pod",
    "broker_transport_options.unacked_key": "a record of messages for each pod",
    "broker_transport_options.unacked_index_key": "a record of messages for each pod",
    "broker_transport_options.unacked_mutex_key": "a record of messages for each pod",
    "broker_transport_options.global_keyprefix": "keyPrefix of the connection",
    "broker_transport_options.sep": "prioritySeparator and prioritySteps of the connection",
    "broker_transport_options.priority_steps": "prioritySeparator and prioritySteps of the connection",
    "broker_transport_options.master_name": "the Sentinels of the connection",
    "broker_transport_options.sentinel_kwargs": "the Sentinels of the connection",
    "broker_transport_options.socket_timeout": "15 seconds",
    "broker_transport_options.fanout_prefix": "the number of the database",
    "broker_transport_options.confirm_publish": "True",
    "result_backend_transport_options.global_keyprefix": "resultKeyPrefix of the connection",
    "result_backend_transport_options.master_name": "the Sentinels of the connection",
    "result_backend_transport_options.sentinel_kwargs": "the Sentinels of the connection",
}

# Keys of Redis, below the prefix of the books (io/brokers/broker-keys.ts). A name follows a last colon.
UNACKED_SETS_KEY = "arp:books"
UNACKED_MESSAGES_KEY = "unacked:"
UNACKED_INDEX_KEY = "unacked_index:"
REPORTED_MEMBER = "arp:reported"
STARTS_KEY = "arp:i:"
LIVES_KEY = "arp:lives:"
CAUSE_FIELD = "cause:"
LEASE_KEY = "arp:w:"
REST_KEY = "arp:rest:"
BATCHING_KEY = "arp:batching:"
VOID_KEY = "arp:void:"
WAKE_LIST_KEY = "arp:bell:"
EARLY_TAGS_KEY = "arp:early:"
TAG_START = "arp:"
WITHDRAWN_KEY = "arp:marked"
DEATHS_KEY = "arp:deaths"
DEAD_LETTERS_KEY = "arp:dead:"
BEAT_KEY = "arp:beat:"
ORPHANED_SECONDS = 7776000
SEND_AGAIN_KEY = "arp:back"
QUEUE_RULES_KEY = "arp:traffic"
KEPT_FAILURES_KEY = "arp:traffic:failed"
PRIORITY_SEPARATOR = "\u0006\u0016"
PRIORITY_STEPS = [0,3,6,9]

# Limits
LEASE_MS = 10000
KEY_OVERHEAD_BYTES = 100
KEY_RULES_VERSION = 2
MAX_DEATHS = 3
KEPT_STARTS = 100
CAUSE_WAIT_MS = 5000
UNKNOWN_CAUSE = "cause unknown"
MAX_DEAD_LETTERS = 10000
LOCKED_OUT_SECONDS = 30
MAX_VALUE_BYTES = 268435456

# Headers of messages (core/celery/task-message.ts)
KEY_HEADER = "arpeggio_key"
STEP_ID_HEADER = "arpeggio_step_id"
CANVAS_HEADER = "arpeggio_canvas"
UNIQUE_HEADER = "arpeggio_unique"
MERGED_HEADER = "arpeggio_merged"
MAX_MERGED_RESULT_BYTES = 8388608
UNSHARED_ADVICE = "With keep: Last no older call runs after it, so read the result of that task"
REPLACED_CALLS_HEADER = "arpeggio_replaced_calls"
MERGED_INTO_FIELD = "merged_into"
REVOKE_UNIQUE_COMMAND = "revoke_unique"
PRIMARY_POLL_MS = 1000
MAX_WATCHED_CALLS = 10000
MAX_COPIED_STATE_BYTES = 32768
COPY_RESULTS_HEADER = "arpeggio_copy_results"
COPY_RESULTS_TASK = "celery.accumulate"
COPY_FIELD = "arpeggio_copy"
MAX_CLIENT_ID_RESULT_BYTES = 16777216
ERRBACK_HEADER = "arpeggio_errback"
ON_LOST_HEADER = "arpeggio_on_lost"
DELIVERIES_HEADER = "arpeggio_deliveries"
DEATHS_HEADER = "arpeggio_deaths"
YIELDED_HEADER = "arpeggio_yielded"
LOST_WITH_HEADER = "arpeggio_lost_with"
MAX_DEATHS_HEADER = "arpeggio_most_deaths"
SUSPECT_HEADER = "arpeggio_suspect"
NAME_WORKER_HEADER = "arpeggio_name_worker"
SENT_AGAIN_HEADER = "arpeggio_sent_again"
SENT_ANEW_HEADER = "arpeggio_sent_anew"
BEAT_SENDING_HEADER = "arpeggio_beat_copy"
TELLING_HEADERS = ["task","parent_id","replaced_task_nesting","eta"]

# Large values (core/celery/large-value.ts). Their keys stand below the prefix of the results.
VALUES_ABOVE_HEADER = "arpeggio_values_above"
VALUES_IN_HEADER = "arpeggio_values_in"
CACHE_FOLDER_START = "cache-"
GIVEN_VALUES_HEADER = "arpeggio_given_values"
GIVEN_VALUES_TASK = "arpeggio.with_large_values"
GIVEN_LISTS_TASK = "arpeggio.with_large_lists"
JOIN_HEADER = "arpeggio_join"
JOIN_COUNTS_KEY = "arp:j:{run}"
KEPT_RESULTS_KEY = "arp:r:{run}:o"
VALUE_RANGE_KEY = "arpeggio.dev/kept"
BINARY_HEADER = "arpeggio_binary"
TENSOR_KEY = "$tensor"
STREAM_HEADER = "arpeggio_stream"
LIST_AHEAD_BYTES = 16777216
VALUE_READ_CONCURRENCY = 8
UNREAD_RESULTS = "an argument cannot be had"
GONE_RESULTS = "results of its list are not in the Redis of the run"
BINARY_NEEDS_STORE = "its step has binary, and the connection of this worker has no value store; add the key values to the Secret of the connection, or remove binary"
VALUE_URL_KEY = "arpeggio.dev/value"
VALUE_MARK_KEY = "arpeggio.dev/mark"
VALUE_RUNS_KEY = "arp:values"
LEFT_VALUES_KEY = "arp:values:left"
VOLUME_TROUBLE_KEY = "arp:values:trouble"
VOLUME_TROUBLE_MS = 90000
VOLUME_PATH = "/etc/arpeggio/values"
GONE_VALUE = "is not there any more: a person or a lifecycle rule deleted it; create the Workflow again"
STORE_WAYS_OUT = {
    "NoSuchBucket": "make the bucket, or name another one in the key values",
    "AccessDenied": "let the account get, put, list and delete the objects below the prefix of the key values, and use the bucket's KMS key if it has one",
    "InvalidAccessKeyId": "see to the key valuesAccessKey, and to the region or endpoint in the key values",
    "SignatureDoesNotMatch": "see to the key valuesSecretKey",
    "RequestTimeTooSkewed": "the clocks of this machine and of the store differ by more than 15 minutes",
    "AuthorizationHeaderMalformed": "name the bucket's region in the key values, with ?region=",
    "PermanentRedirect": "name the bucket's region in the key values, with ?region=",
    "IllegalLocationConstraintException": "name the bucket's region in the key values, with ?region=",
    "TemporaryRedirect": "a new bucket needs time; if this lasts, name the bucket's region in the key values, with ?region=",
    "ExpiredToken": "the keys of the pod's identity have expired: see to the clock of its node",
    "InvalidToken": "the pod's identity is not valid in this region: see to ?region= in the key values",
    "InvalidObjectState": "the value was archived: let no lifecycle rule archive the objects below the prefix",
    "AllAccessDisabled": "AWS has closed the account or the bucket; ask its support",
    "AccountProblem": "AWS has closed the account or the bucket; ask its support",
    "KMS": "enable the bucket's KMS key, and let the account use it",
    "XMinioStorageFull": "it is full: enlarge it, or delete Workflows that have ended",
    "XMinioAdminBucketQuotaExceeded": "it is full: enlarge it, or delete Workflows that have ended",
    "QuotaExceeded": "it is full: enlarge it, or delete Workflows that have ended",
}
OTHER_WAYS_OUT = {
    "ofStore": "it is overloaded or broken, or the network to it is slow",
    "ofRequest": "see to the key values of the connection, and to the rights of its account",
}
PASSING_CODES = ["RequestTimeout","IncompleteBody","OperationAborted","TemporaryRedirect","KMS.ThrottlingException"]
ISSUER_WAYS_OUT = {
    "InvalidIdentityToken": "add the cluster's OIDC provider to IAM, with the audience of the pod's token",
    "ExpiredTokenException": "the pod's token has expired: see to the clock and the kubelet of its node",
    "RegionDisabledException": "activate STS for this region in the settings of the AWS account",
    "IDPCommunicationError": "it does not reach the cluster's OIDC provider; this usually passes",
    "Throttling": "it is overloaded or broken; this usually passes",
    "busy": "it is overloaded or broken; this usually passes",
    "other": "let the role trust the pod's service account",
}
AWS_DOMAINS = {
    "cn-": "amazonaws.com.cn",
    "eusc-": "amazonaws.eu",
    "eu-isoe-": "cloud.adc-e.uk",
    "us-iso-": "c2s.ic.gov",
    "us-isob-": "sc2s.sgov.gov",
    "us-isof-": "csp.hci.ic.gov",
}
USUAL_AWS_DOMAIN = "amazonaws.com"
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

# The record of attempts (core/attempts/attempt-event.ts). Its keys stand below the prefix of the results.
RECORD_KEY = "arp:record"
RECORD_BYTES_KEY = "arp:record:bytes"
RESULT_KEY = "celery-task-meta-"
REPLACES_HEADER = "arpeggio_replaces"
NO_IDENTITY = "the key values has identity=pod, and this pod has no identity: give its service account a role, by IRSA or EKS Pod Identity, and restart it"
RENEW_KEYS_BEFORE_MS = 300000
FOLLOWS_HEADER = "arpeggio_follows"
CLEARED_FIELD = "arpeggio_cleared"
ADDED_FIELD = "arpeggio_added"
OPEN_PARTS_KEY = "arp:parts:"
PART_RAN_SUFFIX = r"""
ran"""
EVENT_TTL_MS = {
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
EVENT_BATCH_MS = 250
REPORT_BEGUN_AFTER_MS = 1000
REPEAT_BEGUN_MS = 3000
MAX_ERROR_CHARACTERS = 200
ROLL_CALL_MS = 10000
MAX_IN_ROLL_CALL = 2000
MAX_TRACEBACK_CHARACTERS = 3000
MAX_TRACEBACKS = 40
MAX_TRACEBACKS_OF_KIND = 10
MAX_EVENTS_IN_BATCH = 500
MAX_WAITING_EVENTS = 20000

# The logs of attempts (core/logs/stored-log.ts). Their keys stand below the prefix of the results.
LOG_KEYS = ["arp:logs:{namespace}:texts","arp:logs:{namespace}:index","arp:logs:{namespace}:sizes","arp:logs:{namespace}:ages"]
MAX_LOG_BYTES = 16384
SAVE_RUNNING_LOGS_MS = 2000
SEND_LOGS_MS = 250
MAX_WAITING_LOGS = 500
MAX_LOGS_IN_WRITE = 50

# The scripts in .lua files (scripts/generated/lua-scripts.ts)
TAKE_FROM_RABBIT_LUA = r"""
local PAUSED_MS, FULL_MS = 1000, 250
local PERMIT_CHECK_BATCH_SIZE = 200
local RULES_TTL_SECONDS = 7 * 86400
local function countPermits(places, most, time)
local count = redis.call('ZCARD', places)
if count < most then return count end
local checked = {}
for _, place in ipairs(redis.call('ZRANGE', places, 0, PERMIT_CHECK_BATCH_SIZE - 1)) do
local book, tag = string.match(place, '^([^\n]*)\n(.*)')
if redis.call('HEXISTS', book, tag) == 0 and redis.call('HEXISTS', book, tag .. '!') == 0 then
redis.call('ZREM', places, place)
count = count - 1
else
checked[#checked + 1] = time[1] .. '.' .. string.format('%06d', time[2])
checked[#checked + 1] = place
end
end
if #checked > 0 and #checked < count * 2 then redis.pcall('ZADD', places, unpack(checked)) end
return count
end
local function nextStart(key, queue, every, time)
local burst = math.max(1, math.floor(100 * 1000 / every))
local now = time[1] * 1000000 + time[2]
return math.max(tonumber(redis.call('GET', key .. ':next:' .. queue) or '0'), now - (burst - 1) * every), now
end
local function startsOf(key, queue, time)
local rule = redis.call('HGET', key, queue)
if not rule then return math.huge, 0 end
local paused, most, every = string.match(rule, '^(%d+) (%d+) (%d+)')
most, every = tonumber(most or 0), tonumber(every or 0)
if (string.match(rule, '^} (%d)', -3) or string.match(rule, '^%d+ %d+ %d+ %d+ %d+ (%d) ') or paused) == '1' then return 0, PAUSED_MS end
local starts, waitMs = math.huge, 0
if most > 0 then
starts = math.max(0, most - countPermits(key .. ':places:' .. queue, most, time))
if starts == 0 then return 0, FULL_MS end
end
if every > 0 then
local first, now = nextStart(key, queue, every, time)
starts = math.min(starts, math.max(0, math.floor((now - first) / every) + 1))
if starts == 0 then waitMs = math.min(math.ceil((first - now) / 1000), PAUSED_MS) end
if starts == 0 and every < 100 * 1000 then waitMs = math.max(waitMs, 100 / 2) end
end
return starts, waitMs
end
local function countTaken(key, queue, count)
redis.call('HINCRBY', key .. ':taken', queue, count)
end
local function noteStarts(key, queue, time, book, tags)
local rule = redis.call('HGET', key, queue)
if not rule or #tags == 0 then return end
local _, most, every = string.match(rule, '^(%d+) (%d+) (%d+)')
most, every = tonumber(most or 0), tonumber(every or 0)
if most > 0 then
local places = key .. ':places:' .. queue
for _, tag in ipairs(tags) do redis.call('ZADD', places, time[1], book .. '\n' .. tag) end
redis.call('EXPIRE', places, RULES_TTL_SECONDS)
end
if every > 0 then
local first = nextStart(key, queue, every, time) + #tags * every
redis.call('SET', key .. ':next:' .. queue, string.format('%.0f', first), 'EX', RULES_TTL_SECONDS)
end
end
local function isoTimeMs(text)
if type(text) ~= 'string' then return end
local year, month, day, hour, minute, second, zone = string.match(text, '^(%d%d%d%d)-(%d%d)-(%d%d)T(%d%d):(%d%d):(%d%d%.?%d*)(.+)')
local sign, hours, minutes = string.match(zone == 'Z' and '+00:00' or zone or '', '^([-+])(%d%d):?(%d%d)$')
if not sign or tonumber(second) > 61 then return end
year, month = tonumber(month) < 3 and year - 1 or tonumber(year), (month + 9) % 12
local leapDays = math.floor(year / 4) - math.floor(year / 100) + math.floor(year / 400)
local days = year * 365 + leapDays + math.floor((153 * month + 2) / 5) + day - 719469
return math.ceil((((days * 24 + hour) * 60 + minute - (sign .. '1') * (hours * 60 + minutes)) * 60 + second) * 1000)
end
local function stampMembers(name, values)
local members = {}
for _, value in ipairs(type(values) == 'table' and values or {values}) do
local isExact = type(value) == 'string' or type(value) == 'number' and math.abs(value) < 1e14
if isExact then members[#members + 1] = '\n' .. cjson.encode({name, value}) end
end
return members
end
local function replacedCallMember(id) return '\nreplaced ' .. id end
local function headersIn(text)
local isJson, message = pcall(cjson.decode, text)
message = isJson and type(message) == 'table' and (message[1] or message)
return type(message) == 'table' and type(message.headers) == 'table' and message.headers or {}
end
local function findValue(text, field, pattern)
local _, at = string.find(text, field, 1, true)
return at and string.match(text, pattern, at + 1)
end
local function taskIdIn(text)
local id = findValue(text, '"id":', '^%s*"([^"]*)"') or findValue(text, '"correlation_id":', '^%s*"([^"]*)"')
if id and string.find(id, '\\', 1, true) then id = headersIn(text).id end
return type(id) == 'string' and id
end
local function holdsRevoke(store, member, cutoffField)
local revokedMs = tonumber(redis.call('ZSCORE', store.prefix .. 'arp:eta:revoked', member))
if not revokedMs or revokedMs < store.nowMs - 604800000 then return false end
if revokedMs > store.nowMs - 10800000 then return true end
return revokedMs > (store.cutoffMs or tonumber(redis.call('HGET', store.prefix .. 'arp:revoke-cutoffs', cutoffField)) or 0)
end
local function hasRevokedHeader(store, text, queue)
local mayHave = findValue(text, '"stamped_headers":', '^%s*%[%s*"') or findValue(text, '"arpeggio_replaced_calls":', '^%s*"')
if not mayHave then return false end
local function listIn(value) return type(value) == 'table' and value or {} end
local headers, cutoffField = headersIn(text), 'headers\n' .. queue
for _, name in ipairs(listIn(headers.stamped_headers)) do
for _, member in ipairs(stampMembers(name, listIn(headers.stamps)[name])) do
if holdsRevoke(store, member, cutoffField) then return true end
end
end
local isJson, calls = pcall(cjson.decode, headers['arpeggio_replaced_calls'])
for _, call in ipairs(listIn(isJson and calls)) do
local id = listIn(call)[2]
if type(id) == 'string' and holdsRevoke(store, replacedCallMember(id), cutoffField) then return true end
end
return false
end
local function isRevokedMessage(store, text, queue, id)
id = id or taskIdIn(text)
if id and store.hasMarks and redis.call('ZSCORE', store.prefix .. 'arp:marked', id) then return true end
return store.hasRevokes and (id and holdsRevoke(store, id, queue) or hasRevokedHeader(store, text, queue))
end
local function recordDiscard(store, text, queue)
local key, id = store.prefix .. 'arp:discarded:' .. queue, taskIdIn(text)
local isStored = id and (redis.call('ZSCORE', store.prefix .. 'arp:eta:revoked', id)
or redis.call('ZSCORE', store.prefix .. 'arp:revoke-marks:' .. queue, id))
if not isStored then return end
redis.pcall('ZADD', key, string.format('%.0f', store.nowMs), id)
redis.call('PEXPIRE', key, 604800000)
end
local function hasExpired(text, workerNowMs)
local expires = workerNowMs and findValue(text, '"expires":', '^%s*"([^"]*)"')
local expiresMs = expires and isoTimeMs(expires)
return expiresMs and expiresMs < workerNowMs and headersIn(text).expires == expires
end
local function allowBoundedWrites(key) redis.pcall('DEL', key .. ':arp-probe') end
local function isRedisFull(key)
local reply = redis.pcall('SET', key .. ':arp-probe', '', 'XX')
return type(reply) == 'table' and string.find(reply.err or '', 'OOM', 1, true) ~= nil
end
local function useReserve(key, share)
if not isRedisFull(key) then return true end
local info = redis.pcall('INFO', 'memory')
local function bytes(field) return type(info) == 'string' and tonumber(string.match(info, '\n' .. field .. ':(%d+)')) or 0 end
local limit = bytes('maxmemory')
local used = bytes('used_memory') - bytes('mem_not_counted_for_evict') - bytes('mem_clients_normal')
if limit == 0 or used > limit + math.min(limit / 10, 64 * 1024 * 1024) * (share or 1) then return false end
allowBoundedWrites(key)
return true
end
local book, index = KEYS[1] or '', KEYS[2]
local worker, request = cjson.decode(ARGV[1]), cjson.decode(ARGV[2])
local prefix = worker.prefix
local RELEASED = '!'
local HELD_SECONDS = '604800'
local time
local function serverTime()
time = time or redis.call('TIME')
return time
end
local function now() return request.now or serverTime()[1] end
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
local function keeperOf(state)
if not state.isHeld then return nil end
if redis.call('HEXISTS', state.book, state.tag) == 1 then return says(state, 'bookReturns') and 'Book' or 'RabbitMQ' end
return redis.call('HEXISTS', state.book, state.tag .. RELEASED) == 1 and 'Book' or nil
end
local older = {}
if worker.olderFormat == 'Attempts' then
local attempts, retried, RETRIED_SECONDS = prefix .. 'arp:attempts', prefix .. 'arp:retried', 3600
local function namesOf(message)
if not message.attempt then
local id, retries = string.match(message.call, '^(.*)%.([^.]*)#')
message.attempt, message.ofNewer = retries .. '.' .. id, retries .. '.' .. id .. '#'
end
return message.attempt, message.ofNewer
end
older.notes = retried
function older.verdictOf(message)
local tag, ofNewer = unpack(redis.call('HMGET', attempts, namesOf(message)))
return tag and tag ~= ofNewer and redis.call('HEXISTS', book, tag) == 1 and 'Copy'
end
function older.isOver(message)
local at, ofNewer = unpack(redis.call('ZMSCORE', retried, namesOf(message)))
return at and at ~= ofNewer
end
function older.callAnew(message, isPlain)
if not isPlain then redis.call('ZREM', retried, namesOf(message)) end
end
function older.noteHeld(message)
local attempt, ofNewer = namesOf(message)
redis.call('HSET', attempts, attempt, message.tag, ofNewer, message.tag)
end
function older.noteFinished(message, hasRun)
local attempt, ofNewer = namesOf(message)
if hasRun or redis.call('HGET', attempts, attempt) == message.tag then redis.call('HDEL', attempts, attempt, ofNewer) end
if message.overSeconds < RETRIED_SECONDS then return end
local second = serverTime()[1]
redis.call('ZADD', retried, second, attempt, second, ofNewer)
redis.call('ZREMRANGEBYSCORE', retried, 0, second - RETRIED_SECONDS)
redis.call('EXPIRE', retried, RETRIED_SECONDS)
end
else
local done = prefix .. 'arp:done'
function older.verdictOf(message)
if not message.isAgain then return nil end
for _, name in ipairs(redis.call('HKEYS', prefix .. 'arp:books')) do
local other = prefix .. 'unacked:' .. name
local count = other == book and 0 or redis.call('HEXISTS', other, message.tag) + redis.call('HEXISTS', other, message.tag .. RELEASED)
if count > 0 then return 'Held' end
end
end
function older.isOver(message)
if not message.isAgain then return false end
local times = redis.call('ZMSCORE', done, message.call, message.tag, message.tag .. '#')
local function has(at) return (tonumber(times[at]) or 0) > request.now end
return has(1) or (has(2) and not has(3))
end
function older.callAnew(message) redis.call('ZREM', done, message.tag, message.call) end
function older.noteHeld(message)
if message.isAgain then older.callAnew(message) end
end
function older.noteFinished(message)
if message.overSeconds == 0 then return end
local untilTime = string.format('%d', request.now + message.overSeconds + 1)
if string.sub(message.call, -1) == '0' then redis.call('ZREMRANGEBYSCORE', done, 0, request.now) end
redis.call('ZADD', done, untilTime, message.tag, untilTime, message.tag .. '#', untilTime, message.call)
end
end
local heldHere = 'Held' .. (worker.bookReturns and ' bookReturns' or '') .. (worker.resultIsLast and ' resultIsLast' or '')
.. '\n' .. book .. '\n'
local function noteHeld(message)
local isReturned = message.isLined and not worker.bookReturns
local held = isReturned and string.gsub(heldHere, '^Held', 'Held bookReturns') or heldHere
redis.call('SET', keyOf(message), held .. message.tag, 'EX', HELD_SECONDS)
older.noteHeld(message)
end
local COPIES_SECONDS = 600
local SENDING_SECONDS = 86400
local function copiesKeyOf(message) return prefix .. 'arp:copies-begun:' .. message.call end
local function lossKeyOf(message) return prefix .. 'arp:lost:' .. string.match(message.call, '^(.*)#') end
local function isSecondSending(message)
if not message.sending then return false end
local key = prefix .. 'arp:first-copy:' .. message.queue .. ':' .. string.match(message.call, '^(.*)#')
return not redis.call('SET', key, message.sending, 'NX', 'EX', SENDING_SECONDS) and redis.call('GET', key) ~= message.sending
end
local function hasFinalResult(message, state)
if not (worker.resultIsLast or says(state, 'resultIsLast')) then return false end
local status = string.match(redis.call('GETRANGE', worker.results .. message.id, 0, 63), '^{%s*"status":%s*"([^"]*)"')
return status == 'SUCCESS' or status == 'FAILURE' or status == 'REVOKED'
end
local function copiesOf(message) return tonumber(redis.call('GET', copiesKeyOf(message)) or 0) end
local function refusalOfCopy(message, state, keeper)
if keeper == 'RabbitMQ' then
if not says(state, 'isAwaited') then
redis.call('SET', keyOf(message), 'Held' .. state.ways .. ' isAwaited\n' .. state.book .. '\n' .. state.tag, 'KEEPTTL')
end
return {verdict = 'Held'}
end
if keeper then return {verdict = 'Copy'} end
local ofOlder = older.verdictOf(message)
if ofOlder then return {verdict = ofOlder} end
if state.over or older.isOver(message) or (message.endsWithResult and hasFinalResult(message, state)) then
redis.call('DEL', lossKeyOf(message))
return {verdict = 'Ended'}
end
local copies = copiesOf(message)
if copies > (message.knownCopies or 0) then return {verdict = 'Unsure', copies = copies} end
local headers = not message.knowsLoss and redis.call('LINDEX', lossKeyOf(message), -1)
if headers then return {verdict = 'Lost', headers = headers} end
end
local function noteCopyBegun(message)
redis.call('DEL', lossKeyOf(message))
redis.call('INCR', copiesKeyOf(message))
redis.call('EXPIRE', copiesKeyOf(message), COPIES_SECONDS)
redis.call('SET', prefix .. 'arp:last-copy', table.concat(serverTime(), '.'), 'EX', COPIES_SECONDS)
end
local rules, marks, rest = prefix .. 'arp:traffic', prefix .. 'arp:marked', prefix .. 'arp:rest:' .. worker.pod
local revoked = prefix .. 'arp:eta:revoked'
local function revokesOf(hasMarks)
return {prefix = prefix, nowMs = serverTime()[1] * 1000 + serverTime()[2] / 1000, hasRevokes = true, hasMarks = hasMarks}
end
local hasRevokes
local function isPlain(message, entry)
if message.isAgain or message.sending then return false end
local key = keyOf(message)
local result = worker.resultIsLast and worker.results .. message.id or key
local found = redis.call('EXISTS', key, copiesKeyOf(message), result, rules, marks, rest, older.notes or key, revoked)
if found ~= 1 then return found == 0 end
if hasRevokes == nil then hasRevokes = redis.call('EXISTS', revoked) == 1 end
return hasRevokes and not isRevokedMessage(revokesOf(false), entry, message.queue, message.id)
end
local function refusalOfFirst(message, state, keeper)
local ofOlder = older.verdictOf(message)
if ofOlder or (keeper and not worker.runsEqualCalls) then return {verdict = ofOlder or 'Copy'} end
local copies = copiesOf(message)
local mayBeOvertaken = copies > (message.knownCopies or 0)
or (not message.knownCopies and (hasFinalResult(message, {}) or older.isOver(message)))
if mayBeOvertaken then return {verdict = 'Unsure', copies = copies} end
redis.call('SET', keyOf(message) .. ':none', '', 'XX')
if state.over then redis.call('DEL', keyOf(message)) end
older.callAnew(message)
end
local function refusalOfQueue(queue)
if redis.call('EXISTS', rest) == 1 then return {verdict = 'Shut', againMs = PAUSED_MS} end
local starts, againMs = startsOf(rules, queue, serverTime())
if starts <= 0 then return {verdict = 'Shut', againMs = againMs} end
end
local function isParked(queue) return string.find(redis.call('HGET', rules, queue) or '', '{', 1, true) ~= nil end
local function admit(key) useReserve(key, 0.5) end
local taken, mayRun = {}, {verdict = 'Run'}
local function enter(message, entry)
callOrAllow(admit, 'HSET', book, message.tag, entry)
redis.call('ZADD', index, now(), message.tag)
taken[message.queue] = (taken[message.queue] or 0) + 1
end
local function claimFastPath(message, entry)
local ofOlder = older.verdictOf(message)
if ofOlder then return {verdict = ofOlder} end
enter(message, entry)
older.callAnew(message, true)
noteHeld(message)
return mayRun
end
local function claimWithChecks(message, entry)
local state = stateIn(redis.call('GET', keyOf(message)))
local isRecorded = redis.call('HEXISTS', book, message.tag) == 1
if isRecorded then allowBoundedWrites(book) else admit(book) end
local isRepeated = isRecorded and state.isHeld and isOwn(state, message)
if not isRecorded and isParked(message.queue) then return {verdict = 'Park'} end
if not isRepeated then
if isSecondSending(message) then return {verdict = 'Ended'} end
local refusal = (message.isAgain and refusalOfCopy or refusalOfFirst)(message, state, keeperOf(state))
or (not isRecorded and refusalOfQueue(message.queue))
if refusal then return refusal end
if not isRecorded then enter(message, entry) end
noteHeld(message)
if message.isAgain then noteCopyBegun(message) end
end
if isRevokedMessage(revokesOf(true), entry, message.queue, message.id) then
recordDiscard(revokesOf(true), entry, message.queue)
return {verdict = 'Withdrawn'}
end
if not (isRecorded or hasExpired(entry, request.nowMs)) then noteStarts(rules, message.queue, serverTime(), book, {message.tag}) end
return mayRun
end
local function recordFromKeyQueue(message)
allowBoundedWrites(book)
if redis.call('HEXISTS', book, message.tag) == 1 then noteHeld(message) end
return mayRun
end
local answers = {}
for at, message in ipairs(request.messages) do
if not message.tag then
answers[at] = isParked(message.queue) and {verdict = 'Park'} or refusalOfQueue(message.queue) or mayRun
elseif message.isLined then
answers[at] = recordFromKeyQueue(message)
else
answers[at] = (isPlain(message, ARGV[at + 2]) and claimFastPath or claimWithChecks)(message, ARGV[at + 2])
end
end
for queue, count in pairs(taken) do countTaken(rules, queue, count) end
return cjson.encode(answers)
"""
FINISH_ON_RABBIT_LUA = r"""
local function allowBoundedWrites(key) redis.pcall('DEL', key .. ':arp-probe') end
local function isRedisFull(key)
local reply = redis.pcall('SET', key .. ':arp-probe', '', 'XX')
return type(reply) == 'table' and string.find(reply.err or '', 'OOM', 1, true) ~= nil
end
local function useReserve(key, share)
if not isRedisFull(key) then return true end
local info = redis.pcall('INFO', 'memory')
local function bytes(field) return type(info) == 'string' and tonumber(string.match(info, '\n' .. field .. ':(%d+)')) or 0 end
local limit = bytes('maxmemory')
local used = bytes('used_memory') - bytes('mem_not_counted_for_evict') - bytes('mem_clients_normal')
if limit == 0 or used > limit + math.min(limit / 10, 64 * 1024 * 1024) * (share or 1) then return false end
allowBoundedWrites(key)
return true
end
local book, index = KEYS[1] or '', KEYS[2]
local worker, request = cjson.decode(ARGV[1]), cjson.decode(ARGV[2])
local prefix = worker.prefix
local RELEASED = '!'
local HELD_SECONDS = '604800'
local time
local function serverTime()
time = time or redis.call('TIME')
return time
end
local function now() return request.now or serverTime()[1] end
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
local function keeperOf(state)
if not state.isHeld then return nil end
if redis.call('HEXISTS', state.book, state.tag) == 1 then return says(state, 'bookReturns') and 'Book' or 'RabbitMQ' end
return redis.call('HEXISTS', state.book, state.tag .. RELEASED) == 1 and 'Book' or nil
end
local older = {}
if worker.olderFormat == 'Attempts' then
local attempts, retried, RETRIED_SECONDS = prefix .. 'arp:attempts', prefix .. 'arp:retried', 3600
local function namesOf(message)
if not message.attempt then
local id, retries = string.match(message.call, '^(.*)%.([^.]*)#')
message.attempt, message.ofNewer = retries .. '.' .. id, retries .. '.' .. id .. '#'
end
return message.attempt, message.ofNewer
end
older.notes = retried
function older.verdictOf(message)
local tag, ofNewer = unpack(redis.call('HMGET', attempts, namesOf(message)))
return tag and tag ~= ofNewer and redis.call('HEXISTS', book, tag) == 1 and 'Copy'
end
function older.isOver(message)
local at, ofNewer = unpack(redis.call('ZMSCORE', retried, namesOf(message)))
return at and at ~= ofNewer
end
function older.callAnew(message, isPlain)
if not isPlain then redis.call('ZREM', retried, namesOf(message)) end
end
function older.noteHeld(message)
local attempt, ofNewer = namesOf(message)
redis.call('HSET', attempts, attempt, message.tag, ofNewer, message.tag)
end
function older.noteFinished(message, hasRun)
local attempt, ofNewer = namesOf(message)
if hasRun or redis.call('HGET', attempts, attempt) == message.tag then redis.call('HDEL', attempts, attempt, ofNewer) end
if message.overSeconds < RETRIED_SECONDS then return end
local second = serverTime()[1]
redis.call('ZADD', retried, second, attempt, second, ofNewer)
redis.call('ZREMRANGEBYSCORE', retried, 0, second - RETRIED_SECONDS)
redis.call('EXPIRE', retried, RETRIED_SECONDS)
end
else
local done = prefix .. 'arp:done'
function older.verdictOf(message)
if not message.isAgain then return nil end
for _, name in ipairs(redis.call('HKEYS', prefix .. 'arp:books')) do
local other = prefix .. 'unacked:' .. name
local count = other == book and 0 or redis.call('HEXISTS', other, message.tag) + redis.call('HEXISTS', other, message.tag .. RELEASED)
if count > 0 then return 'Held' end
end
end
function older.isOver(message)
if not message.isAgain then return false end
local times = redis.call('ZMSCORE', done, message.call, message.tag, message.tag .. '#')
local function has(at) return (tonumber(times[at]) or 0) > request.now end
return has(1) or (has(2) and not has(3))
end
function older.callAnew(message) redis.call('ZREM', done, message.tag, message.call) end
function older.noteHeld(message)
if message.isAgain then older.callAnew(message) end
end
function older.noteFinished(message)
if message.overSeconds == 0 then return end
local untilTime = string.format('%d', request.now + message.overSeconds + 1)
if string.sub(message.call, -1) == '0' then redis.call('ZREMRANGEBYSCORE', done, 0, request.now) end
redis.call('ZADD', done, untilTime, message.tag, untilTime, message.tag .. '#', untilTime, message.call)
end
end
local heldHere = 'Held' .. (worker.bookReturns and ' bookReturns' or '') .. (worker.resultIsLast and ' resultIsLast' or '')
.. '\n' .. book .. '\n'
local function noteHeld(message)
local isReturned = message.isLined and not worker.bookReturns
local held = isReturned and string.gsub(heldHere, '^Held', 'Held bookReturns') or heldHere
redis.call('SET', keyOf(message), held .. message.tag, 'EX', HELD_SECONDS)
older.noteHeld(message)
end
local FREE_SECONDS = 600
local AWAITED_SECONDS = 3600
local function write(message, seconds, ...)
local digits = string.format('%d', seconds > 0 and seconds or FREE_SECONDS)
local text = (seconds > 0 and 'Over ' .. digits or 'Free') .. '\n' .. book .. '\n' .. message.tag
return callOrAllow(allowBoundedWrites, 'SET', keyOf(message), text, 'EX', digits, ...)
end
local function noteFinished(message)
local seconds = message.overSeconds
local text = write(message, seconds, 'GET')
if text == heldHere .. message.tag then return older.noteFinished(message, seconds > 0) end
local before = stateIn(text)
local longer = before.over or (seconds > 0 and says(before, 'isAwaited') and AWAITED_SECONDS)
if before.isHeld and not isOwn(before, message) then
redis.call('SET', keyOf(message), text, 'EX', HELD_SECONDS)
elseif longer and longer > seconds then
write(message, longer)
end
older.noteFinished(message, false)
end
for at, message in ipairs(request.messages) do
if (ARGV[at + 2] or '') ~= '' then callOrAllow(allowBoundedWrites, 'RPUSH', prefix .. 'arp:back', ARGV[at + 2]) end
if message.call then noteFinished(message) end
if message.leavesBook then
redis.call('HDEL', book, message.tag, message.tag .. RELEASED)
redis.call('ZREM', index, message.tag, message.tag .. RELEASED)
end
end
return #request.messages
"""
KEEP_ON_RABBIT_LUA = r"""
local PAUSED_MS, FULL_MS = 1000, 250
local PERMIT_CHECK_BATCH_SIZE = 200
local RULES_TTL_SECONDS = 7 * 86400
local function countPermits(places, most, time)
local count = redis.call('ZCARD', places)
if count < most then return count end
local checked = {}
for _, place in ipairs(redis.call('ZRANGE', places, 0, PERMIT_CHECK_BATCH_SIZE - 1)) do
local book, tag = string.match(place, '^([^\n]*)\n(.*)')
if redis.call('HEXISTS', book, tag) == 0 and redis.call('HEXISTS', book, tag .. '!') == 0 then
redis.call('ZREM', places, place)
count = count - 1
else
checked[#checked + 1] = time[1] .. '.' .. string.format('%06d', time[2])
checked[#checked + 1] = place
end
end
if #checked > 0 and #checked < count * 2 then redis.pcall('ZADD', places, unpack(checked)) end
return count
end
local function nextStart(key, queue, every, time)
local burst = math.max(1, math.floor(100 * 1000 / every))
local now = time[1] * 1000000 + time[2]
return math.max(tonumber(redis.call('GET', key .. ':next:' .. queue) or '0'), now - (burst - 1) * every), now
end
local function startsOf(key, queue, time)
local rule = redis.call('HGET', key, queue)
if not rule then return math.huge, 0 end
local paused, most, every = string.match(rule, '^(%d+) (%d+) (%d+)')
most, every = tonumber(most or 0), tonumber(every or 0)
if (string.match(rule, '^} (%d)', -3) or string.match(rule, '^%d+ %d+ %d+ %d+ %d+ (%d) ') or paused) == '1' then return 0, PAUSED_MS end
local starts, waitMs = math.huge, 0
if most > 0 then
starts = math.max(0, most - countPermits(key .. ':places:' .. queue, most, time))
if starts == 0 then return 0, FULL_MS end
end
if every > 0 then
local first, now = nextStart(key, queue, every, time)
starts = math.min(starts, math.max(0, math.floor((now - first) / every) + 1))
if starts == 0 then waitMs = math.min(math.ceil((first - now) / 1000), PAUSED_MS) end
if starts == 0 and every < 100 * 1000 then waitMs = math.max(waitMs, 100 / 2) end
end
return starts, waitMs
end
local function countTaken(key, queue, count)
redis.call('HINCRBY', key .. ':taken', queue, count)
end
local function noteStarts(key, queue, time, book, tags)
local rule = redis.call('HGET', key, queue)
if not rule or #tags == 0 then return end
local _, most, every = string.match(rule, '^(%d+) (%d+) (%d+)')
most, every = tonumber(most or 0), tonumber(every or 0)
if most > 0 then
local places = key .. ':places:' .. queue
for _, tag in ipairs(tags) do redis.call('ZADD', places, time[1], book .. '\n' .. tag) end
redis.call('EXPIRE', places, RULES_TTL_SECONDS)
end
if every > 0 then
local first = nextStart(key, queue, every, time) + #tags * every
redis.call('SET', key .. ':next:' .. queue, string.format('%.0f', first), 'EX', RULES_TTL_SECONDS)
end
end
local function allowBoundedWrites(key) redis.pcall('DEL', key .. ':arp-probe') end
local function isRedisFull(key)
local reply = redis.pcall('SET', key .. ':arp-probe', '', 'XX')
return type(reply) == 'table' and string.find(reply.err or '', 'OOM', 1, true) ~= nil
end
local function useReserve(key, share)
if not isRedisFull(key) then return true end
local info = redis.pcall('INFO', 'memory')
local function bytes(field) return type(info) == 'string' and tonumber(string.match(info, '\n' .. field .. ':(%d+)')) or 0 end
local limit = bytes('maxmemory')
local used = bytes('used_memory') - bytes('mem_not_counted_for_evict') - bytes('mem_clients_normal')
if limit == 0 or used > limit + math.min(limit / 10, 64 * 1024 * 1024) * (share or 1) then return false end
allowBoundedWrites(key)
return true
end
local book, index = KEYS[1] or '', KEYS[2]
local worker, request = cjson.decode(ARGV[1]), cjson.decode(ARGV[2])
local prefix = worker.prefix
local RELEASED = '!'
local HELD_SECONDS = '604800'
local time
local function serverTime()
time = time or redis.call('TIME')
return time
end
local function now() return request.now or serverTime()[1] end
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
local function keeperOf(state)
if not state.isHeld then return nil end
if redis.call('HEXISTS', state.book, state.tag) == 1 then return says(state, 'bookReturns') and 'Book' or 'RabbitMQ' end
return redis.call('HEXISTS', state.book, state.tag .. RELEASED) == 1 and 'Book' or nil
end
local older = {}
if worker.olderFormat == 'Attempts' then
local attempts, retried, RETRIED_SECONDS = prefix .. 'arp:attempts', prefix .. 'arp:retried', 3600
local function namesOf(message)
if not message.attempt then
local id, retries = string.match(message.call, '^(.*)%.([^.]*)#')
message.attempt, message.ofNewer = retries .. '.' .. id, retries .. '.' .. id .. '#'
end
return message.attempt, message.ofNewer
end
older.notes = retried
function older.verdictOf(message)
local tag, ofNewer = unpack(redis.call('HMGET', attempts, namesOf(message)))
return tag and tag ~= ofNewer and redis.call('HEXISTS', book, tag) == 1 and 'Copy'
end
function older.isOver(message)
local at, ofNewer = unpack(redis.call('ZMSCORE', retried, namesOf(message)))
return at and at ~= ofNewer
end
function older.callAnew(message, isPlain)
if not isPlain then redis.call('ZREM', retried, namesOf(message)) end
end
function older.noteHeld(message)
local attempt, ofNewer = namesOf(message)
redis.call('HSET', attempts, attempt, message.tag, ofNewer, message.tag)
end
function older.noteFinished(message, hasRun)
local attempt, ofNewer = namesOf(message)
if hasRun or redis.call('HGET', attempts, attempt) == message.tag then redis.call('HDEL', attempts, attempt, ofNewer) end
if message.overSeconds < RETRIED_SECONDS then return end
local second = serverTime()[1]
redis.call('ZADD', retried, second, attempt, second, ofNewer)
redis.call('ZREMRANGEBYSCORE', retried, 0, second - RETRIED_SECONDS)
redis.call('EXPIRE', retried, RETRIED_SECONDS)
end
else
local done = prefix .. 'arp:done'
function older.verdictOf(message)
if not message.isAgain then return nil end
for _, name in ipairs(redis.call('HKEYS', prefix .. 'arp:books')) do
local other = prefix .. 'unacked:' .. name
local count = other == book and 0 or redis.call('HEXISTS', other, message.tag) + redis.call('HEXISTS', other, message.tag .. RELEASED)
if count > 0 then return 'Held' end
end
end
function older.isOver(message)
if not message.isAgain then return false end
local times = redis.call('ZMSCORE', done, message.call, message.tag, message.tag .. '#')
local function has(at) return (tonumber(times[at]) or 0) > request.now end
return has(1) or (has(2) and not has(3))
end
function older.callAnew(message) redis.call('ZREM', done, message.tag, message.call) end
function older.noteHeld(message)
if message.isAgain then older.callAnew(message) end
end
function older.noteFinished(message)
if message.overSeconds == 0 then return end
local untilTime = string.format('%d', request.now + message.overSeconds + 1)
if string.sub(message.call, -1) == '0' then redis.call('ZREMRANGEBYSCORE', done, 0, request.now) end
redis.call('ZADD', done, untilTime, message.tag, untilTime, message.tag .. '#', untilTime, message.call)
end
end
local heldHere = 'Held' .. (worker.bookReturns and ' bookReturns' or '') .. (worker.resultIsLast and ' resultIsLast' or '')
.. '\n' .. book .. '\n'
local function noteHeld(message)
local isReturned = message.isLined and not worker.bookReturns
local held = isReturned and string.gsub(heldHere, '^Held', 'Held bookReturns') or heldHere
redis.call('SET', keyOf(message), held .. message.tag, 'EX', HELD_SECONDS)
older.noteHeld(message)
end
local function keep(message, entry)
local isReleased = message.isReleased or message.isReleasing
local tag = isReleased and message.tag .. RELEASED or message.tag
if redis.call('HEXISTS', book, tag) == 1 then return true end
local state = stateIn(redis.call('GET', keyOf(message)))
local wasUnreleased = isReleased and redis.call('HDEL', book, message.tag) == 1
if wasUnreleased then redis.call('ZREM', index, message.tag) end
local isReturned = isOwn(state, message) and (state.isHeld or request.canStop)
local isOthers = keeperOf(state) or older.verdictOf(message)
if not (wasUnreleased or message.isReleasing) and (isReturned or (isOthers and request.canStop)) then return false end
redis.call('HSET', book, tag, entry)
redis.call('ZADD', index, now(), tag)
if wasUnreleased then return true end
noteStarts(prefix .. 'arp:traffic', message.queue, serverTime(), book, {message.tag})
if not isOthers then noteHeld(message) end
return true
end
allowBoundedWrites(book)
local answers = {}
for at, message in ipairs(request.messages) do answers[at] = keep(message, ARGV[at + 2]) end
return cjson.encode(answers)
"""
PARK_FROM_RABBIT_LUA = r"""""" + _OPEN_KEY_QUEUES_LUA + r"""local function allowBoundedWrites(key) redis.pcall('DEL', key .. ':arp-probe') end
local function isRedisFull(key)
local reply = redis.pcall('SET', key .. ':arp-probe', '', 'XX')
return type(reply) == 'table' and string.find(reply.err or '', 'OOM', 1, true) ~= nil
end
local function useReserve(key, share)
if not isRedisFull(key) then return true end
local info = redis.pcall('INFO', 'memory')
local function bytes(field) return type(info) == 'string' and tonumber(string.match(info, '\n' .. field .. ':(%d+)')) or 0 end
local limit = bytes('maxmemory')
local used = bytes('used_memory') - bytes('mem_not_counted_for_evict') - bytes('mem_clients_normal')
if limit == 0 or used > limit + math.min(limit / 10, 64 * 1024 * 1024) * (share or 1) then return false end
allowBoundedWrites(key)
return true
end
local book, index = KEYS[1] or '', KEYS[2]
local worker, request = cjson.decode(ARGV[1]), cjson.decode(ARGV[2])
local prefix = worker.prefix
local RELEASED = '!'
local HELD_SECONDS = '604800'
local time
local function serverTime()
time = time or redis.call('TIME')
return time
end
local function now() return request.now or serverTime()[1] end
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
local function keeperOf(state)
if not state.isHeld then return nil end
if redis.call('HEXISTS', state.book, state.tag) == 1 then return says(state, 'bookReturns') and 'Book' or 'RabbitMQ' end
return redis.call('HEXISTS', state.book, state.tag .. RELEASED) == 1 and 'Book' or nil
end
local older = {}
if worker.olderFormat == 'Attempts' then
local attempts, retried, RETRIED_SECONDS = prefix .. 'arp:attempts', prefix .. 'arp:retried', 3600
local function namesOf(message)
if not message.attempt then
local id, retries = string.match(message.call, '^(.*)%.([^.]*)#')
message.attempt, message.ofNewer = retries .. '.' .. id, retries .. '.' .. id .. '#'
end
return message.attempt, message.ofNewer
end
older.notes = retried
function older.verdictOf(message)
local tag, ofNewer = unpack(redis.call('HMGET', attempts, namesOf(message)))
return tag and tag ~= ofNewer and redis.call('HEXISTS', book, tag) == 1 and 'Copy'
end
function older.isOver(message)
local at, ofNewer = unpack(redis.call('ZMSCORE', retried, namesOf(message)))
return at and at ~= ofNewer
end
function older.callAnew(message, isPlain)
if not isPlain then redis.call('ZREM', retried, namesOf(message)) end
end
function older.noteHeld(message)
local attempt, ofNewer = namesOf(message)
redis.call('HSET', attempts, attempt, message.tag, ofNewer, message.tag)
end
function older.noteFinished(message, hasRun)
local attempt, ofNewer = namesOf(message)
if hasRun or redis.call('HGET', attempts, attempt) == message.tag then redis.call('HDEL', attempts, attempt, ofNewer) end
if message.overSeconds < RETRIED_SECONDS then return end
local second = serverTime()[1]
redis.call('ZADD', retried, second, attempt, second, ofNewer)
redis.call('ZREMRANGEBYSCORE', retried, 0, second - RETRIED_SECONDS)
redis.call('EXPIRE', retried, RETRIED_SECONDS)
end
else
local done = prefix .. 'arp:done'
function older.verdictOf(message)
if not message.isAgain then return nil end
for _, name in ipairs(redis.call('HKEYS', prefix .. 'arp:books')) do
local other = prefix .. 'unacked:' .. name
local count = other == book and 0 or redis.call('HEXISTS', other, message.tag) + redis.call('HEXISTS', other, message.tag .. RELEASED)
if count > 0 then return 'Held' end
end
end
function older.isOver(message)
if not message.isAgain then return false end
local times = redis.call('ZMSCORE', done, message.call, message.tag, message.tag .. '#')
local function has(at) return (tonumber(times[at]) or 0) > request.now end
return has(1) or (has(2) and not has(3))
end
function older.callAnew(message) redis.call('ZREM', done, message.tag, message.call) end
function older.noteHeld(message)
if message.isAgain then older.callAnew(message) end
end
function older.noteFinished(message)
if message.overSeconds == 0 then return end
local untilTime = string.format('%d', request.now + message.overSeconds + 1)
if string.sub(message.call, -1) == '0' then redis.call('ZREMRANGEBYSCORE', done, 0, request.now) end
redis.call('ZADD', done, untilTime, message.tag, untilTime, message.tag .. '#', untilTime, message.call)
end
end
local heldHere = 'Held' .. (worker.bookReturns and ' bookReturns' or '') .. (worker.resultIsLast and ' resultIsLast' or '')
.. '\n' .. book .. '\n'
local function noteHeld(message)
local isReturned = message.isLined and not worker.bookReturns
local held = isReturned and string.gsub(heldHere, '^Held', 'Held bookReturns') or heldHere
redis.call('SET', keyOf(message), held .. message.tag, 'EX', HELD_SECONDS)
older.noteHeld(message)
end
local COPIES_SECONDS = 600
local SENDING_SECONDS = 86400
local function copiesKeyOf(message) return prefix .. 'arp:copies-begun:' .. message.call end
local function lossKeyOf(message) return prefix .. 'arp:lost:' .. string.match(message.call, '^(.*)#') end
local function isSecondSending(message)
if not message.sending then return false end
local key = prefix .. 'arp:first-copy:' .. message.queue .. ':' .. string.match(message.call, '^(.*)#')
return not redis.call('SET', key, message.sending, 'NX', 'EX', SENDING_SECONDS) and redis.call('GET', key) ~= message.sending
end
local function hasFinalResult(message, state)
if not (worker.resultIsLast or says(state, 'resultIsLast')) then return false end
local status = string.match(redis.call('GETRANGE', worker.results .. message.id, 0, 63), '^{%s*"status":%s*"([^"]*)"')
return status == 'SUCCESS' or status == 'FAILURE' or status == 'REVOKED'
end
local function copiesOf(message) return tonumber(redis.call('GET', copiesKeyOf(message)) or 0) end
local function refusalOfCopy(message, state, keeper)
if keeper == 'RabbitMQ' then
if not says(state, 'isAwaited') then
redis.call('SET', keyOf(message), 'Held' .. state.ways .. ' isAwaited\n' .. state.book .. '\n' .. state.tag, 'KEEPTTL')
end
return {verdict = 'Held'}
end
if keeper then return {verdict = 'Copy'} end
local ofOlder = older.verdictOf(message)
if ofOlder then return {verdict = ofOlder} end
if state.over or older.isOver(message) or (message.endsWithResult and hasFinalResult(message, state)) then
redis.call('DEL', lossKeyOf(message))
return {verdict = 'Ended'}
end
local copies = copiesOf(message)
if copies > (message.knownCopies or 0) then return {verdict = 'Unsure', copies = copies} end
local headers = not message.knowsLoss and redis.call('LINDEX', lossKeyOf(message), -1)
if headers then return {verdict = 'Lost', headers = headers} end
end
local function noteCopyBegun(message)
redis.call('DEL', lossKeyOf(message))
redis.call('INCR', copiesKeyOf(message))
redis.call('EXPIRE', copiesKeyOf(message), COPIES_SECONDS)
redis.call('SET', prefix .. 'arp:last-copy', table.concat(serverTime(), '.'), 'EX', COPIES_SECONDS)
end
local DOUBTED_SECONDS, ACKNOWLEDGED_SECONDS = '86400', '10'
local MAX_COMPARED_ENTRIES = 8
local MAX_BYTES_WHEN_FULL = 256 * 1024
local SHUT = {verdict = 'Shut', againMs = 250}
local queue = request.queue
local rule = redis.call('HGET', prefix .. 'arp:traffic', queue)
local function parkedMarkerOf(name) return prefix .. 'arp:parked:' .. name end
local isRefused = type(redis.pcall('SET', parkedMarkerOf(''), '', 'XX')) == 'table'
local isShut = isRefused and not (isRedisFull(parkedMarkerOf('')) and useReserve(parkedMarkerOf(''), 0.5))
for _, name in ipairs(request.acknowledged or {}) do redis.call('EXPIRE', parkedMarkerOf(name), ACKNOWLEDGED_SECONDS) end
for _, name in ipairs(request.doubted or {}) do redis.pcall('SET', parkedMarkerOf(name), '', 'EX', DOUBTED_SECONDS) end
local lines = openLines(prefix, queue, rule, serverTime())
local parker, caller = redis.call('GET', lines.parkerKey), request.parker or ''
if request.aloneMs == 0 and parker == caller then redis.call('DEL', lines.parkerKey) end
if not hasKeyRules(rule) then
local answers = {}
for at in ipairs(request.messages) do answers[at] = {verdict = 'NoRule'} end
return cjson.encode({answers = answers[1] and answers, listens = true})
end
local isAlone = not parker or (request.aloneMs or request.parker) and (parker == caller or caller == '') or false
if isAlone and (request.aloneMs or 0) > 0 then redis.pcall('SET', lines.parkerKey, caller, 'PX', request.aloneMs) end
redis.pcall('ZADD', prefix .. 'arp:parked-queues', serverTime()[1], queue)
local function endingOf(rank) return rank > 0 and '\6\22' .. math.min(rank, 9) or '' end
local endings = {}
for rank = 0, 9 do endings[rank + 1] = endingOf(rank) end
lines.tend(endings)
if request.maxPriority and not isShut then lines.state.maxPriority = request.maxPriority end
local wish = cjson.decode(redis.call('HGET', prefix .. 'arp:wishes', queue) or '{}')
local maxPriority = wish.maxPriority or tonumber((wish.arguments or {})['x-max-priority']) or lines.state.maxPriority
local function isParkedAs(entry, message, text)
if entry.attempt ~= string.match(message.call, '^(.*)#') then return false end
local isRead, isSame = pcall(function()
local one, other = cjson.decode(entry.text), cjson.decode(text)
return one.body == other.body and one.headers.task == other.headers.task and one.headers.eta == other.headers.eta
end)
return isRead and isSame
end
local function isAlreadyParked(message, text)
for _, mark in ipairs(lines.marksOf(message.id, MAX_COMPARED_ENTRIES)) do
if isParkedAs(lines.entryOf(mark), message, text) then return true end
end
end
local function refusalOf(message, text)
if isSecondSending(message) then return {verdict = 'Ended'} end
if not message.isAgain then
local copies = copiesOf(message)
return copies > (message.knownCopies or 0) and {verdict = 'Unsure', copies = copies} or nil
end
if redis.call('EXISTS', parkedMarkerOf(message.call)) == 1 or isAlreadyParked(message, text) then return {verdict = 'Copy'} end
local state = stateIn(redis.call('GET', keyOf(message)))
return refusalOfCopy(message, state, keeperOf(state))
end
local function park(message, text)
local rank, bytes = maxPriority - math.max(0, math.min(message.priority or 0, maxPriority)), lines.state.bytes
if lines.hasWorkLeft then
redis.call('LPUSH', prefix .. queue .. endingOf(rank), text)
else
lines.admit(text, {ending = endingOf(rank), rank = rank, isRabbit = true})
if lines.state.bytes == bytes then return end
end
redis.call('SET', parkedMarkerOf(message.call), '', 'EX', DOUBTED_SECONDS)
if message.isAgain then noteCopyBegun(message) end
end
local answers, hasParked = {}, false
for at, message in ipairs(request.messages) do
message.tag, message.queue = string.match(message.call, '^(.*)#'), queue
answers[at] = (isShut or not (request.exceeds or lines.hasRoom())) and SHUT or refusalOf(message, ARGV[at + 2])
if not answers[at] then
park(message, ARGV[at + 2])
answers[at], hasParked = {verdict = 'Parked'}, true
end
end
if hasParked then ring(prefix .. 'arp:bell:' .. queue) end
local room = (isShut or lines.hasWorkLeft) and 0 or lines.room()
if isRefused then room = math.min(room, math.max(0, MAX_BYTES_WHEN_FULL - lines.state.bytes)) end
local reading = {answers = answers[1] and answers, room = room, listens = room > 0 and isAlone}
lines.close()
return cjson.encode(reading)
"""
TAKE_FROM_REDIS_LUA = r"""""" + _OPEN_KEY_QUEUES_LUA + r"""local PAUSED_MS, FULL_MS = 1000, 250
local PERMIT_CHECK_BATCH_SIZE = 200
local RULES_TTL_SECONDS = 7 * 86400
local function countPermits(places, most, time)
local count = redis.call('ZCARD', places)
if count < most then return count end
local checked = {}
for _, place in ipairs(redis.call('ZRANGE', places, 0, PERMIT_CHECK_BATCH_SIZE - 1)) do
local book, tag = string.match(place, '^([^\n]*)\n(.*)')
if redis.call('HEXISTS', book, tag) == 0 and redis.call('HEXISTS', book, tag .. '!') == 0 then
redis.call('ZREM', places, place)
count = count - 1
else
checked[#checked + 1] = time[1] .. '.' .. string.format('%06d', time[2])
checked[#checked + 1] = place
end
end
if #checked > 0 and #checked < count * 2 then redis.pcall('ZADD', places, unpack(checked)) end
return count
end
local function nextStart(key, queue, every, time)
local burst = math.max(1, math.floor(100 * 1000 / every))
local now = time[1] * 1000000 + time[2]
return math.max(tonumber(redis.call('GET', key .. ':next:' .. queue) or '0'), now - (burst - 1) * every), now
end
local function startsOf(key, queue, time)
local rule = redis.call('HGET', key, queue)
if not rule then return math.huge, 0 end
local paused, most, every = string.match(rule, '^(%d+) (%d+) (%d+)')
most, every = tonumber(most or 0), tonumber(every or 0)
if (string.match(rule, '^} (%d)', -3) or string.match(rule, '^%d+ %d+ %d+ %d+ %d+ (%d) ') or paused) == '1' then return 0, PAUSED_MS end
local starts, waitMs = math.huge, 0
if most > 0 then
starts = math.max(0, most - countPermits(key .. ':places:' .. queue, most, time))
if starts == 0 then return 0, FULL_MS end
end
if every > 0 then
local first, now = nextStart(key, queue, every, time)
starts = math.min(starts, math.max(0, math.floor((now - first) / every) + 1))
if starts == 0 then waitMs = math.min(math.ceil((first - now) / 1000), PAUSED_MS) end
if starts == 0 and every < 100 * 1000 then waitMs = math.max(waitMs, 100 / 2) end
end
return starts, waitMs
end
local function countTaken(key, queue, count)
redis.call('HINCRBY', key .. ':taken', queue, count)
end
local function noteStarts(key, queue, time, book, tags)
local rule = redis.call('HGET', key, queue)
if not rule or #tags == 0 then return end
local _, most, every = string.match(rule, '^(%d+) (%d+) (%d+)')
most, every = tonumber(most or 0), tonumber(every or 0)
if most > 0 then
local places = key .. ':places:' .. queue
for _, tag in ipairs(tags) do redis.call('ZADD', places, time[1], book .. '\n' .. tag) end
redis.call('EXPIRE', places, RULES_TTL_SECONDS)
end
if every > 0 then
local first = nextStart(key, queue, every, time) + #tags * every
redis.call('SET', key .. ':next:' .. queue, string.format('%.0f', first), 'EX', RULES_TTL_SECONDS)
end
end
local function isoTimeMs(text)
if type(text) ~= 'string' then return end
local year, month, day, hour, minute, second, zone = string.match(text, '^(%d%d%d%d)-(%d%d)-(%d%d)T(%d%d):(%d%d):(%d%d%.?%d*)(.+)')
local sign, hours, minutes = string.match(zone == 'Z' and '+00:00' or zone or '', '^([-+])(%d%d):?(%d%d)$')
if not sign or tonumber(second) > 61 then return end
year, month = tonumber(month) < 3 and year - 1 or tonumber(year), (month + 9) % 12
local leapDays = math.floor(year / 4) - math.floor(year / 100) + math.floor(year / 400)
local days = year * 365 + leapDays + math.floor((153 * month + 2) / 5) + day - 719469
return math.ceil((((days * 24 + hour) * 60 + minute - (sign .. '1') * (hours * 60 + minutes)) * 60 + second) * 1000)
end
local function stampMembers(name, values)
local members = {}
for _, value in ipairs(type(values) == 'table' and values or {values}) do
local isExact = type(value) == 'string' or type(value) == 'number' and math.abs(value) < 1e14
if isExact then members[#members + 1] = '\n' .. cjson.encode({name, value}) end
end
return members
end
local function replacedCallMember(id) return '\nreplaced ' .. id end
local function headersIn(text)
local isJson, message = pcall(cjson.decode, text)
message = isJson and type(message) == 'table' and (message[1] or message)
return type(message) == 'table' and type(message.headers) == 'table' and message.headers or {}
end
local function findValue(text, field, pattern)
local _, at = string.find(text, field, 1, true)
return at and string.match(text, pattern, at + 1)
end
local function taskIdIn(text)
local id = findValue(text, '"id":', '^%s*"([^"]*)"') or findValue(text, '"correlation_id":', '^%s*"([^"]*)"')
if id and string.find(id, '\\', 1, true) then id = headersIn(text).id end
return type(id) == 'string' and id
end
local function holdsRevoke(store, member, cutoffField)
local revokedMs = tonumber(redis.call('ZSCORE', store.prefix .. 'arp:eta:revoked', member))
if not revokedMs or revokedMs < store.nowMs - 604800000 then return false end
if revokedMs > store.nowMs - 10800000 then return true end
return revokedMs > (store.cutoffMs or tonumber(redis.call('HGET', store.prefix .. 'arp:revoke-cutoffs', cutoffField)) or 0)
end
local function hasRevokedHeader(store, text, queue)
local mayHave = findValue(text, '"stamped_headers":', '^%s*%[%s*"') or findValue(text, '"arpeggio_replaced_calls":', '^%s*"')
if not mayHave then return false end
local function listIn(value) return type(value) == 'table' and value or {} end
local headers, cutoffField = headersIn(text), 'headers\n' .. queue
for _, name in ipairs(listIn(headers.stamped_headers)) do
for _, member in ipairs(stampMembers(name, listIn(headers.stamps)[name])) do
if holdsRevoke(store, member, cutoffField) then return true end
end
end
local isJson, calls = pcall(cjson.decode, headers['arpeggio_replaced_calls'])
for _, call in ipairs(listIn(isJson and calls)) do
local id = listIn(call)[2]
if type(id) == 'string' and holdsRevoke(store, replacedCallMember(id), cutoffField) then return true end
end
return false
end
local function isRevokedMessage(store, text, queue, id)
id = id or taskIdIn(text)
if id and store.hasMarks and redis.call('ZSCORE', store.prefix .. 'arp:marked', id) then return true end
return store.hasRevokes and (id and holdsRevoke(store, id, queue) or hasRevokedHeader(store, text, queue))
end
local function recordDiscard(store, text, queue)
local key, id = store.prefix .. 'arp:discarded:' .. queue, taskIdIn(text)
local isStored = id and (redis.call('ZSCORE', store.prefix .. 'arp:eta:revoked', id)
or redis.call('ZSCORE', store.prefix .. 'arp:revoke-marks:' .. queue, id))
if not isStored then return end
redis.pcall('ZADD', key, string.format('%.0f', store.nowMs), id)
redis.call('PEXPIRE', key, 604800000)
end
local function hasExpired(text, workerNowMs)
local expires = workerNowMs and findValue(text, '"expires":', '^%s*"([^"]*)"')
local expiresMs = expires and isoTimeMs(expires)
return expiresMs and expiresMs < workerNowMs and headersIn(text).expires == expires
end
local book, index = KEYS[1], KEYS[2]
local worker, request = cjson.decode(ARGV[1]), cjson.decode(ARGV[2])
local first, most, atWork = request.first, request.most, request.atWork
local answer, facts, taken, bytes = {''}, {}, 0, 0
local room = math.huge
local function note(name, fact)
facts[name] = facts[name] or {}
table.insert(facts[name], fact)
end
local revokedKey = worker.lists .. 'arp:eta:revoked'
local unfound = redis.call('EXISTS', worker.rules, revokedKey, worker.marks, worker.deaths, worker.rest, worker.void)
local function has(key)
local exists = unfound > 0 and redis.call('EXISTS', key) == 1
if exists then unfound = unfound - 1 end
return exists
end
local hasRules = has(worker.rules)
local revokes = {prefix = worker.lists, hasRevokes = has(revokedKey), hasMarks = has(worker.marks)}
local mayBeRevoked, hasDeaths = revokes.hasRevokes or revokes.hasMarks, has(worker.deaths)
if has(worker.rest) then most, facts.rests = 0, true end
if unfound > 0 and first < tonumber(redis.call('GET', worker.void) or '0') then return {'{}'} end
for _, tag in ipairs(request.ended or {}) do
if type(redis.pcall('HDEL', book, tag)) == 'table' then facts.keepsEnded = true else redis.call('ZREM', index, tag) end
end
local queues, listsByStep, isAnyFilled = {}, {}, false
local function look(queue, s, key)
local length = redis.pcall('LLEN', key)
if length ~= 0 and type(length) == 'number' then
listsByStep[s] = listsByStep[s] or {}
table.insert(listsByStep[s], {key = key, queue = queue, left = length, number = (s - 1) * #request.queues + queue.number})
queue.waiting, isAnyFilled = queue.waiting + length, true
end
return length ~= 0
end
local function areListsEmpty()
local keys = {}
for _, name in ipairs(request.queues) do
for _, step in ipairs(request.steps) do keys[#keys + 1] = worker.lists .. name .. step end
end
return #keys <= 1000 and redis.pcall('EXISTS', unpack(keys)) == 0
end
local isIdle = #request.queues > 1 and atWork == 0 and #(request.ended or {}) == 0 and areListsEmpty()
local function scanLists(queue)
local name, keys = queue.name, {}
look(queue, 1, worker.lists .. name .. request.steps[1])
if #request.steps > 1 and (queue.waiting <= most or hasDeaths) then
for s = 2, #request.steps do keys[s - 1] = worker.lists .. name .. request.steps[s] end
local unseen = redis.call('EXISTS', unpack(keys))
for at = 1, unseen > 0 and #keys or 0 do
if unseen > 0 and look(queue, at + 1, keys[at]) then unseen = unseen - 1 end
end
end
end
local time = hasRules and redis.call('TIME')
local function addKeyQueuesAsList(queue, step)
local lines = queue.lines
local rank, s = lines.nextRank(), 1
if not rank then return end
while s < #request.steps and tonumber(string.match(request.steps[s + 1], '%d$') or 0) <= rank do s = s + 1 end
if s <= step then return end
listsByStep[s], isAnyFilled = listsByStep[s] or {}, true
local number = (s - 1) * #request.queues + queue.number
table.insert(listsByStep[s], {key = lines.base, lines = lines, queue = queue, left = math.huge, number = number, step = s})
return true
end
local function scanKeyQueues(queue)
queue.lines = openLines(worker.lists, queue.name, queue.rule, time)
queue.lines.tend(request.steps, book .. '\n' .. worker.tagHead)
addKeyQueuesAsList(queue, 0)
end
for q, name in ipairs(request.queues) do
local queue = {name = name, number = q - 1, waiting = 0, tags = {}, uncounted = 0}
queues[q], queue.rule = queue, hasRules and redis.call('HGET', worker.rules, name)
if hasKeyRules(queue.rule) then scanKeyQueues(queue) elseif not isIdle then scanLists(queue) end
queue.hasRate = queue.rule and (string.find(queue.rule, '^%d+ %d+ [1-9]') or queue.lines and queue.lines.hasRate)
end
time = time or (isAnyFilled and redis.call('TIME'))
revokes.nowMs = mayBeRevoked and time and time[1] * 1000 + time[2] / 1000
if isAnyFilled then redis.call('HLEN', book) end
local function freeSlots()
if worker.mostBytes and bytes >= worker.mostBytes then return 0 end
return math.min(most - taken, room - atWork - taken)
end
local function startsLeft(queue)
queue.starts = queue.starts or (queue.rule and startsOf(worker.rules, queue.name, time) or math.huge)
return queue.starts - #queue.tags
end
local function wanted(list) return math.min(list.left, freeSlots(), startsLeft(list.queue)) end
local entries = {}
local function recordInFlight()
if #entries == 0 then return end
redis.call('HSET', book, unpack(entries))
local scores, count = {}, #entries
for at = 1, count, 2 do scores[at], scores[at + 1] = time[1], entries[count - at] end
redis.call('ZADD', index, unpack(scores))
entries = {}
end
local byte, format = string.byte, string.format
local function isObject(text)
if byte(text, 1) == 123 and byte(text, -1) == 125 then return true end
return string.find(text, '^%s*{') and string.find(text, '}%s*$', -100)
end
local function discardReason(queue, text)
if not (mayBeRevoked or queue.hasRate) then return end
if queue.checkedText ~= text then
queue.checkedText = text
queue.reason = mayBeRevoked and isRevokedMessage(revokes, text, queue.name) and 'Revoked'
or queue.hasRate and hasExpired(text, request.nowMs) and 'Expired'
end
return queue.reason
end
local function mayDiscardNext(list)
local queue = list.queue
if not (mayBeRevoked or queue.hasRate) or list.left <= 0 or freeSlots() <= 0 then return false end
if not queue.rule or string.sub(queue.rule, 1, 1) == '1' then return false end
return discardReason(queue, redis.call('LINDEX', list.key, -1) or '')
end
local function nextTag(queue)
if not queue.tagHead then queue.tagHead, queue.entryEnd = worker.tagHead .. queue.name, ', "", ' .. cjson.encode(queue.name) .. ']' end
return queue.tagHead .. format(':%d', first + taken)
end
local function take(list, text, tag, isMerged)
local queue, at = list.queue, #entries
entries[at + 1], entries[at + 2] = tag, '[' .. (isObject(text) and text or cjson.encode(text)) .. queue.entryEnd
local reason = discardReason(queue, text)
if isMerged or reason then queue.uncounted = queue.uncounted + 1 else queue.tags[#queue.tags + 1] = tag end
if reason == 'Revoked' then
note('withdrawn', taken)
recordDiscard(revokes, text, queue.name)
end
answer[taken * 2 + 2], answer[taken * 2 + 3] = list.number, text
taken, bytes = taken + 1, bytes + #text
if at >= 998 then recordInFlight() end
end
local FREE_SLOTS_TTL_MS = 10000
local MAX_SKIPPED = 100
local SKIPPED_BYTES_PER_MS, MAX_CLOSED_MS = 16384, 10000
local function suspicionIn(text)
local at = string.find(text, '"arpeggio_suspect":', 1, true)
if not at then return end
local death, atOnce = string.match(text, '^"arpeggio_suspect":%s*%[%d+,%s*"([^"]*)",%s*(%d+)%]', at)
if death and redis.call('HEXISTS', worker.deaths, death) == 1 then return death, tonumber(atOnce) end
end
local function mustFreeSlotsFor(death)
local key = worker.deaths .. ':' .. death
local set = redis.pcall('SET', key, worker.tagHead, 'NX', 'PX', FREE_SLOTS_TTL_MS)
if set and set.ok then return true end
return redis.call('GET', key) == worker.tagHead and redis.call('PEXPIRE', key, FREE_SLOTS_TTL_MS) == 1
end
local function closeToBusyWorkers(list, death, copiedBytes)
local forMs = math.min(math.floor(copiedBytes / SKIPPED_BYTES_PER_MS), MAX_CLOSED_MS)
if death and forMs > 0 then redis.pcall('SET', worker.deaths .. ':in:' .. list.key, death, 'PX', forMs) end
end
local function deathThatCloses(list)
local death = atWork > 0 and redis.call('GET', worker.deaths .. ':in:' .. list.key)
return death and redis.call('HEXISTS', worker.deaths, death) == 1 and death
end
local function mayRun(list, text)
local death, atOnce = suspicionIn(text)
if atWork + taken >= math.min(room, atOnce or room) then
list.skipped = list.skipped or {}
table.insert(list.skipped, text)
list.isClosed = #list.skipped >= MAX_SKIPPED
return false
end
if death then
room = math.min(room, atOnce)
note('suspects', {at = taken, death = death, atOnce = atOnce})
end
return true
end
local function putBackSkipped(list)
if not list.skipped then return end
local copiedBytes = 0
for at = #list.skipped, 1, -1 do
if not list.lines then redis.call('RPUSH', list.key, list.skipped[at]) end
copiedBytes = copiedBytes + #list.skipped[at]
end
facts.leavesSome = true
closeToBusyWorkers(list, suspicionIn(list.skipped[1]), copiedBytes)
end
local function takeSuspectsFirst(list, takeFrom)
local death, atOnce = deathThatCloses(list), 0
if death then
list.isClosed, facts.leavesSome = true, true
elseif wanted(list) > 0 then
local front = (list.lines and list.lines.nextText() or not list.lines and redis.call('LINDEX', list.key, -1)) or ''
death, atOnce = suspicionIn(front)
if death and atWork + taken >= atOnce then closeToBusyWorkers(list, death, #front) end
end
if death and atWork + taken < atOnce then
room = math.min(room, atOnce)
takeFrom(list, math.huge)
elseif death and taken == 0 and mustFreeSlotsFor(death) then
most, facts.leavesSome, facts.makesRoom = 0, true, true
end
end
local MAX_DUPLICATE_BYTES = 4 * 1024 * 1024
local function takeFromKeyQueues(list, share)
local before = taken
local function mayRunHere(text) return not hasDeaths or mayRun(list, text) end
if mayBeRevoked or list.queue.hasRate then list.lines.isDiscarded = function(text) return discardReason(list.queue, text) end end
while not list.isClosed and taken - before < share and freeSlots() > 0 do
local tag = nextTag(list.queue)
local text, key = list.lines.take(book, tag, startsLeft(list.queue) > 0, mayRunHere)
if not text then break end
note('lined', taken)
if worker.wantsKeys then note('keys', key or false) end
take(list, text, tag, not key)
if #queues > 1 and freeSlots() > 0 and addKeyQueuesAsList(list.queue, list.step) then list.isClosed = true end
if not key and bytes > MAX_DUPLICATE_BYTES then list.isClosed = true end
end
return taken - before
end
local function takeFrom(list, share)
if list.lines then return takeFromKeyQueues(list, share) end
local before = taken
while not list.isClosed do
local count = math.min(wanted(list), share - (taken - before), worker.mostBytes and 1 or math.huge)
if count <= 0 and taken - before < share and mayDiscardNext(list) then count = 1 end
if count <= 0 then break end
local texts = redis.call('RPOP', list.key, count) or {}
list.left = #texts < count and 0 or list.left - count
for at = 1, #texts do
if not hasDeaths or mayRun(list, texts[at]) then take(list, texts[at], nextTag(list.queue)) end
end
end
return taken - before
end
local function eachList(visit)
for s = 1, #request.steps do
for _, list in ipairs(listsByStep[s] or {}) do visit(list) end
end
end
if isAnyFilled then
if hasDeaths then eachList(function(list) if most > 0 then takeSuspectsFirst(list, takeFrom) end end) end
for s = 1, #request.steps do
local lists = listsByStep[s]
local share = lists and worker.takesTurns and #lists > 1 and 1 or math.huge
while lists and taken < most do
local count = 0
for _, list in ipairs(lists) do count = count + takeFrom(list, share) end
if count == 0 or share > 1 then break end
end
end
if hasDeaths then eachList(putBackSkipped) end
recordInFlight()
end
if taken > 0 and worker.enlisting then redis.call('HSETNX', unpack(worker.enlisting)) end
for _, queue in ipairs(queues) do
local takenCount = #queue.tags + queue.uncounted
local hasMessages, isOpen, hasMerged, rule, lines = queue.waiting > takenCount, true, false, queue.rule, queue.lines
if takenCount > 0 then countTaken(worker.rules, queue.name, takenCount) end
if lines then
lines.finish()
hasMessages, hasMerged = lines.hasTurns(), lines.hasMerged()
facts.againMs = math.min(facts.againMs or math.huge, lines.againMs())
if worker.parks then note('parking', {queue = queue.name, listens = lines.needsParker()}) end
lines.close()
end
if rule then
noteStarts(worker.rules, queue.name, time, book, queue.tags)
local count, againMs = startsOf(worker.rules, queue.name, time)
local weight = tonumber(string.match(rule, '^%d+ %d+ %d+ (%d+)'))
if count < math.huge then note('limited', {queue = queue.name, count = count, againMs = againMs, hasMessages = hasMessages}) end
if weight then note('weights', {queue = queue.name, weight = weight}) end
isOpen = count > 0 or (not lines and queue.uncounted > 0)
end
local hasMore = (hasMessages and isOpen) or hasMerged
if hasMore and taken > 0 then facts.hasMore = true end
if worker.bells then
redis.call('DEL', worker.bells .. queue.name)
if hasMore then ring(worker.bells .. queue.name) end
end
end
answer[1] = cjson.encode(facts)
return answer
"""
LIST_TAGS_LUA = r"""
local function allowBoundedWrites(key) redis.pcall('DEL', key .. ':arp-probe') end
local book, request = KEYS[1], cjson.decode(ARGV[1])
if request.voidBelow and request.voidBelow > tonumber(redis.call('GET', request.void) or '0') then
allowBoundedWrites(book)
redis.call('SET', request.void, string.format('%d', request.voidBelow), 'EX', 3600)
end
local tags = {}
for _, tag in ipairs(redis.call('HKEYS', book)) do
if string.sub(tag, 1, #request.podHead) == request.podHead then tags[#tags + 1] = tag end
end
return tags
"""
REQUEUE_LUA = r"""
local function ring(bell)
if redis.call('LPUSH', bell, '1') == 1 then redis.call('EXPIRE', bell, 86400)
else redis.call('LTRIM', bell, 0, 64 - 1) end
end
local book, index = KEYS[1], KEYS[2]
local moved, bells = 0, {}
for i = 1, #ARGV, 4 do
local tag, list, bell, text = unpack(ARGV, i, i + 3)
if type(redis.pcall('LLEN', list)) == 'number' and redis.call('HDEL', book, tag) == 1 then
redis.call('RPUSH', list, text)
redis.call('ZREM', index, tag)
if bell ~= '' then bells[bell] = true end
moved = moved + 1
end
end
for bell in pairs(bells) do ring(bell) end
return moved
"""
END_UNIQUE_LUA = r"""""" + _OPEN_KEY_QUEUES_LUA + r"""local prefix, header, id, how, outcome = unpack(ARGV)
local name, queue = string.match(header, '^(%x+) (.+)')
if not name then return 'Done' end
local base = prefix .. 'arp:lines:' .. queue .. '$'
local group = cjson.decode(redis.call('HGET', base .. 'calls', name) or '{}')
local alone = how ~= 'Replaced' and how ~= 'Cancelled' and not group.waiting and not group.family and group.running
local isAlone = alone and alone.id == id and not alone.mark
if isAlone and redis.call('EXISTS', base .. 'merged$' .. alone.merged, base .. 'family$' .. name) == 0 then
redis.call('HDEL', base .. 'calls', name)
if alone.awayUntil then redis.call('ZREM', base .. 'timers', name) end
return 'Done'
end
allowBoundedWrites(base)
local lines = openLines(prefix, queue, redis.call('HGET', prefix .. 'arp:traffic', queue), redis.call('TIME'))
if how == 'Gone' or group.running and group.running.isCancelled then outcome = false end
if how == 'Replaced' then
lines.noteReplaced(name, id)
elseif how == 'Cancelled' then
lines.noteCancelled(name, id)
elseif lines.endSurvivor(name, id, outcome, how == 'Unshared') then
return 'Wanted'
end
lines.close()
if lines.count() > 0 then ring(prefix .. 'arp:bell:' .. queue) end
return 'Done'
"""
POLL_PRIMARY_LUA = r"""""" + _OPEN_KEY_QUEUES_LUA + r"""local function isoTimeMs(text)
if type(text) ~= 'string' then return end
local year, month, day, hour, minute, second, zone = string.match(text, '^(%d%d%d%d)-(%d%d)-(%d%d)T(%d%d):(%d%d):(%d%d%.?%d*)(.+)')
local sign, hours, minutes = string.match(zone == 'Z' and '+00:00' or zone or '', '^([-+])(%d%d):?(%d%d)$')
if not sign or tonumber(second) > 61 then return end
year, month = tonumber(month) < 3 and year - 1 or tonumber(year), (month + 9) % 12
local leapDays = math.floor(year / 4) - math.floor(year / 100) + math.floor(year / 400)
local days = year * 365 + leapDays + math.floor((153 * month + 2) / 5) + day - 719469
return math.ceil((((days * 24 + hour) * 60 + minute - (sign .. '1') * (hours * 60 + minutes)) * 60 + second) * 1000)
end
local function stampMembers(name, values)
local members = {}
for _, value in ipairs(type(values) == 'table' and values or {values}) do
local isExact = type(value) == 'string' or type(value) == 'number' and math.abs(value) < 1e14
if isExact then members[#members + 1] = '\n' .. cjson.encode({name, value}) end
end
return members
end
local function replacedCallMember(id) return '\nreplaced ' .. id end
local function headersIn(text)
local isJson, message = pcall(cjson.decode, text)
message = isJson and type(message) == 'table' and (message[1] or message)
return type(message) == 'table' and type(message.headers) == 'table' and message.headers or {}
end
local function findValue(text, field, pattern)
local _, at = string.find(text, field, 1, true)
return at and string.match(text, pattern, at + 1)
end
local function taskIdIn(text)
local id = findValue(text, '"id":', '^%s*"([^"]*)"') or findValue(text, '"correlation_id":', '^%s*"([^"]*)"')
if id and string.find(id, '\\', 1, true) then id = headersIn(text).id end
return type(id) == 'string' and id
end
local function holdsRevoke(store, member, cutoffField)
local revokedMs = tonumber(redis.call('ZSCORE', store.prefix .. 'arp:eta:revoked', member))
if not revokedMs or revokedMs < store.nowMs - 604800000 then return false end
if revokedMs > store.nowMs - 10800000 then return true end
return revokedMs > (store.cutoffMs or tonumber(redis.call('HGET', store.prefix .. 'arp:revoke-cutoffs', cutoffField)) or 0)
end
local function hasRevokedHeader(store, text, queue)
local mayHave = findValue(text, '"stamped_headers":', '^%s*%[%s*"') or findValue(text, '"arpeggio_replaced_calls":', '^%s*"')
if not mayHave then return false end
local function listIn(value) return type(value) == 'table' and value or {} end
local headers, cutoffField = headersIn(text), 'headers\n' .. queue
for _, name in ipairs(listIn(headers.stamped_headers)) do
for _, member in ipairs(stampMembers(name, listIn(headers.stamps)[name])) do
if holdsRevoke(store, member, cutoffField) then return true end
end
end
local isJson, calls = pcall(cjson.decode, headers['arpeggio_replaced_calls'])
for _, call in ipairs(listIn(isJson and calls)) do
local id = listIn(call)[2]
if type(id) == 'string' and holdsRevoke(store, replacedCallMember(id), cutoffField) then return true end
end
return false
end
local function isRevokedMessage(store, text, queue, id)
id = id or taskIdIn(text)
if id and store.hasMarks and redis.call('ZSCORE', store.prefix .. 'arp:marked', id) then return true end
return store.hasRevokes and (id and holdsRevoke(store, id, queue) or hasRevokedHeader(store, text, queue))
end
local function recordDiscard(store, text, queue)
local key, id = store.prefix .. 'arp:discarded:' .. queue, taskIdIn(text)
local isStored = id and (redis.call('ZSCORE', store.prefix .. 'arp:eta:revoked', id)
or redis.call('ZSCORE', store.prefix .. 'arp:revoke-marks:' .. queue, id))
if not isStored then return end
redis.pcall('ZADD', key, string.format('%.0f', store.nowMs), id)
redis.call('PEXPIRE', key, 604800000)
end
local function hasExpired(text, workerNowMs)
local expires = workerNowMs and findValue(text, '"expires":', '^%s*"([^"]*)"')
local expiresMs = expires and isoTimeMs(expires)
return expiresMs and expiresMs < workerNowMs and headersIn(text).expires == expires
end
local prefix, header, id, activity = unpack(ARGV)
local name, queue = string.match(header, '^(%x+) (.+)')
local base = name and prefix .. 'arp:lines:' .. queue .. '$'
local group = cjson.decode(name and redis.call('HGET', base .. 'calls', name) or '{}')
local survivor = group.running
if not survivor or survivor.id ~= id then
local revokedMs = tonumber(redis.call('ZSCORE', prefix .. 'arp:eta:revoked', replacedCallMember(id)))
local isRevoked = revokedMs and redis.call('TIME')[1] * 1000 - revokedMs < (activity == 'Active' and 10800000 or 30000)
return cjson.encode(isRevoked and {status = 'Revoked', replacedAt = revokedMs} or {status = 'Ended'})
end
local poll = {status = survivor.isRevoked and 'Revoked' or survivor.book and 'Running' or 'Away', replacedAt = survivor.replacedAt}
if survivor.isReplaced or redis.call('EXISTS', base .. 'merged$' .. survivor.merged) == 1 then
allowBoundedWrites(base)
local lines = openLines(prefix, queue, redis.call('HGET', prefix .. 'arp:traffic', queue), redis.call('TIME'))
poll.merged = lines.pollSurvivor(name, group, activity == 'Active')
lines.close()
end
return cjson.encode(poll)
"""
REVOKE_UNIQUE_LUA = r"""""" + _OPEN_KEY_QUEUES_LUA + r"""local function isoTimeMs(text)
if type(text) ~= 'string' then return end
local year, month, day, hour, minute, second, zone = string.match(text, '^(%d%d%d%d)-(%d%d)-(%d%d)T(%d%d):(%d%d):(%d%d%.?%d*)(.+)')
local sign, hours, minutes = string.match(zone == 'Z' and '+00:00' or zone or '', '^([-+])(%d%d):?(%d%d)$')
if not sign or tonumber(second) > 61 then return end
year, month = tonumber(month) < 3 and year - 1 or tonumber(year), (month + 9) % 12
local leapDays = math.floor(year / 4) - math.floor(year / 100) + math.floor(year / 400)
local days = year * 365 + leapDays + math.floor((153 * month + 2) / 5) + day - 719469
return math.ceil((((days * 24 + hour) * 60 + minute - (sign .. '1') * (hours * 60 + minutes)) * 60 + second) * 1000)
end
local function stampMembers(name, values)
local members = {}
for _, value in ipairs(type(values) == 'table' and values or {values}) do
local isExact = type(value) == 'string' or type(value) == 'number' and math.abs(value) < 1e14
if isExact then members[#members + 1] = '\n' .. cjson.encode({name, value}) end
end
return members
end
local function replacedCallMember(id) return '\nreplaced ' .. id end
local function headersIn(text)
local isJson, message = pcall(cjson.decode, text)
message = isJson and type(message) == 'table' and (message[1] or message)
return type(message) == 'table' and type(message.headers) == 'table' and message.headers or {}
end
local function findValue(text, field, pattern)
local _, at = string.find(text, field, 1, true)
return at and string.match(text, pattern, at + 1)
end
local function taskIdIn(text)
local id = findValue(text, '"id":', '^%s*"([^"]*)"') or findValue(text, '"correlation_id":', '^%s*"([^"]*)"')
if id and string.find(id, '\\', 1, true) then id = headersIn(text).id end
return type(id) == 'string' and id
end
local function holdsRevoke(store, member, cutoffField)
local revokedMs = tonumber(redis.call('ZSCORE', store.prefix .. 'arp:eta:revoked', member))
if not revokedMs or revokedMs < store.nowMs - 604800000 then return false end
if revokedMs > store.nowMs - 10800000 then return true end
return revokedMs > (store.cutoffMs or tonumber(redis.call('HGET', store.prefix .. 'arp:revoke-cutoffs', cutoffField)) or 0)
end
local function hasRevokedHeader(store, text, queue)
local mayHave = findValue(text, '"stamped_headers":', '^%s*%[%s*"') or findValue(text, '"arpeggio_replaced_calls":', '^%s*"')
if not mayHave then return false end
local function listIn(value) return type(value) == 'table' and value or {} end
local headers, cutoffField = headersIn(text), 'headers\n' .. queue
for _, name in ipairs(listIn(headers.stamped_headers)) do
for _, member in ipairs(stampMembers(name, listIn(headers.stamps)[name])) do
if holdsRevoke(store, member, cutoffField) then return true end
end
end
local isJson, calls = pcall(cjson.decode, headers['arpeggio_replaced_calls'])
for _, call in ipairs(listIn(isJson and calls)) do
local id = listIn(call)[2]
if type(id) == 'string' and holdsRevoke(store, replacedCallMember(id), cutoffField) then return true end
end
return false
end
local function isRevokedMessage(store, text, queue, id)
id = id or taskIdIn(text)
if id and store.hasMarks and redis.call('ZSCORE', store.prefix .. 'arp:marked', id) then return true end
return store.hasRevokes and (id and holdsRevoke(store, id, queue) or hasRevokedHeader(store, text, queue))
end
local function recordDiscard(store, text, queue)
local key, id = store.prefix .. 'arp:discarded:' .. queue, taskIdIn(text)
local isStored = id and (redis.call('ZSCORE', store.prefix .. 'arp:eta:revoked', id)
or redis.call('ZSCORE', store.prefix .. 'arp:revoke-marks:' .. queue, id))
if not isStored then return end
redis.pcall('ZADD', key, string.format('%.0f', store.nowMs), id)
redis.call('PEXPIRE', key, 604800000)
end
local function hasExpired(text, workerNowMs)
local expires = workerNowMs and findValue(text, '"expires":', '^%s*"([^"]*)"')
local expiresMs = expires and isoTimeMs(expires)
return expiresMs and expiresMs < workerNowMs and headersIn(text).expires == expires
end
local REPLY_TTL_MS = 10000
local prefix, id = ARGV[1], ARGV[2]
local replyKey = prefix .. 'arp:lines:' .. '$revoked$' .. id
local survivor = redis.call('GET', replyKey)
if not survivor then
local time = redis.call('TIME')
allowBoundedWrites(replyKey)
for _, queue in ipairs(redis.call('SMEMBERS', prefix .. 'arp:lined')) do
local lines = openLines(prefix, queue, redis.call('HGET', prefix .. 'arp:traffic', queue), time)
local isFound, runningId = lines.revokeGroup(id)
if isFound then
survivor = runningId
lines.close()
ring(prefix .. 'arp:bell:' .. queue)
break
end
end
if survivor then
redis.call('ZADD', prefix .. 'arp:eta:revoked', time[1] .. string.format('%03d', time[2] / 1000), replacedCallMember(survivor))
redis.call('PEXPIRE', prefix .. 'arp:eta:revoked', 604800000)
end
redis.call('SET', replyKey, survivor or id, 'PX', REPLY_TTL_MS)
end
return survivor and survivor ~= id and {id, survivor} or {id}
"""
COUNT_JOINED_LUA = r"""
local before = redis.call('HGET', KEYS[1], ARGV[2])
if not before then
before = redis.call('HINCRBY', KEYS[1], ARGV[1], ARGV[3]) - ARGV[3]
redis.call('HSET', KEYS[1], ARGV[2], string.format('%d', before))
end
redis.call('EXPIRE', KEYS[1], 86400)
return tonumber(before)
"""
WRITE_LOGS_LUA = r"""
local texts, index, sizes, ages = KEYS[1], KEYS[2], KEYS[3], KEYS[4]
local nowMs = redis.call('TIME')[1] * 1000
local function parts(entry)
local group, start, id = string.match(entry, '^(.-)\n(.-)\n(.*)$')
return group, 'i' .. id .. '\n' .. start .. '\n' .. group
end
local function count(entry, group, textBytes, sign)
local bytes = sign * (textBytes + 4 * #entry + 400)
if tonumber(redis.call('ZINCRBY', sizes, bytes, group)) <= 0 then redis.call('ZREM', sizes, group) end
redis.call('HINCRBY', texts, 'bytes', bytes)
end
local function drop(entry)
local group, byId = parts(entry)
local textBytes = redis.call('HSTRLEN', texts, entry)
redis.call('ZREM', index, 'g' .. entry, byId)
redis.call('ZREM', ages, entry)
if redis.call('HDEL', texts, entry) == 1 then count(entry, group, textBytes, -1) end
end
local function dropOlderThan(ageMs)
local old = redis.call('ZRANGEBYSCORE', ages, 0, nowMs - ageMs, 'LIMIT', 0, 500)
for _, entry in ipairs(old) do drop(entry) end
return #old
end
local maxmemory, used = tonumber(ARGV[1]), tonumber(ARGV[2]) or 0
local isFull = (maxmemory or 0) > 0 and used > maxmemory * 0.9
local limit = maxmemory or math.max(used, 30000000)
local mostBytes = 16777216
if limit > 0 then mostBytes = math.min(mostBytes, limit / 20) end
if redis.call('EXISTS', texts, index, sizes, ages) < 4 then redis.call('DEL', texts, index, sizes, ages) end
for at = 3, #ARGV, 5 do
local id, task = string.gsub(ARGV[at], '\n', ' '), string.gsub(ARGV[at + 1], '\n', ' ')
local rest = task .. '\n' .. string.rep('0', 14 - #ARGV[at + 2]) .. ARGV[at + 2] .. '\n' .. id
local state, text = ARGV[at + 3], ARGV[at + 4]
if text == '' or not isFull then drop('Unfinished ' .. rest) end
if text ~= '' and not isFull then
local entry = state .. ' ' .. rest
local group, byId = parts(entry)
drop(entry)
redis.call('HSET', texts, entry, text)
redis.call('ZADD', index, 0, 'g' .. entry, 0, byId)
redis.call('ZADD', ages, nowMs, entry)
count(entry, group, #text, 1)
end
end
dropOlderThan(604800000)
for _ = 1, 2000 do
if (tonumber(redis.call('HGET', texts, 'bytes')) or 0) <= mostBytes then break end
local group = redis.call('ZREVRANGE', sizes, 0, 0)[1]
if not group then break end
local oldest = redis.call('ZRANGEBYLEX', index, '[g' .. group .. '\n', '(g' .. group .. '\v', 'LIMIT', 0, 1)[1]
if oldest then drop(string.sub(oldest, 2)) else redis.call('ZREM', sizes, group) end
end
for _, key in ipairs(KEYS) do redis.call('PEXPIRE', key, 604800000) end
return isFull and 0 or 1
"""
CLAIM_STEPS_LUA = r"""
local function run48Of(uid) return string.sub(uid, 1, 8) .. string.sub(uid, 10, 13) end
local function recordKey(prefix, run48) return prefix .. 'arp:canvas:' .. run48 end
local function nowMs()
local time = redis.call('TIME')
return time[1] .. string.format('%03d', time[2] / 1000)
end
local function renew(key)
local seconds = redis.call('TTL', key)
if seconds ~= -2 and seconds < 604800 / 2 then redis.call('EXPIRE', key, 604800) end
end
local function allowBoundedWrites(key) redis.pcall('DEL', key .. ':arp-probe') end
local prefix, verdicts, doneByIndex, hasFlagged = ARGV[1], {}, {}, {}
local now
local function hasStoredEnd(resultKey)
local status = string.match(redis.call('GETRANGE', resultKey, 0, 63), '^{%s*"status":%s*"([^"]*)"')
return status == 'SUCCESS' or status == 'FAILURE'
end
local function flag(index, name)
redis.call('SADD', index .. 'attention', name)
hasFlagged[index] = true
end
local function decide(uid, step, outcome, resultKey, isChordMember)
local key = recordKey(prefix, run48Of(uid))
local index, name, total, done, owner, earlier = unpack(redis.call('HMGET', key, 'index', 'name', 'total', 'done', 'owner', step))
if owner == 'Operator' then
local owesErrbacks = outcome == 'Failed' and string.match(earlier or '', '^%S+') == outcome and not hasStoredEnd(resultKey)
return owesErrbacks and 'Granted' or 'TakenOver'
end
if owner == 'Finished' then return 'Duplicate' end
if not index then
return redis.call('EXISTS', prefix .. 'arp:r:' .. uid .. ':h') == 1 and 'TakenOver' or 'Unrecorded'
end
if earlier then
local isStored = hasStoredEnd(resultKey)
if string.match(earlier, '^%S+') == outcome then return (isChordMember or not isStored) and 'Granted' or 'Duplicate' end
if isStored then return 'Duplicate' end
redis.call('HSET', key, 'owner', 'Operator')
flag(index, name)
return 'TakenOver'
end
now = now or nowMs()
done = (done or 0) + (outcome == 'Succeeded' and 1 or 0)
redis.call('HSET', key, step, outcome .. ' ' .. now, 'done', done)
if outcome == 'Succeeded' then
doneByIndex[index] = (doneByIndex[index] or 0) + 1
if done < tonumber(total) then return 'Granted' end
end
flag(index, name)
return 'Granted'
end
allowBoundedWrites(recordKey(prefix, ''))
for at = 2, #ARGV, 5 do
verdicts[#verdicts + 1] = decide(ARGV[at], ARGV[at + 1], ARGV[at + 2], ARGV[at + 3], ARGV[at + 4] ~= '')
end
for index, count in pairs(doneByIndex) do redis.call('HINCRBY', index .. 'counts', 'done', count) end
for index in pairs(hasFlagged) do renew(index .. 'attention') end
return verdicts
"""
RUN_COMMANDS_LUA = r"""
local function allowBoundedWrites(key) redis.pcall('DEL', key .. ':arp-probe') end
local function isRedisFull(key)
local reply = redis.pcall('SET', key .. ':arp-probe', '', 'XX')
return type(reply) == 'table' and string.find(reply.err or '', 'OOM', 1, true) ~= nil
end
local function useReserve(key, share)
if not isRedisFull(key) then return true end
local info = redis.pcall('INFO', 'memory')
local function bytes(field) return type(info) == 'string' and tonumber(string.match(info, '\n' .. field .. ':(%d+)')) or 0 end
local limit = bytes('maxmemory')
local used = bytes('used_memory') - bytes('mem_not_counted_for_evict') - bytes('mem_clients_normal')
if limit == 0 or used > limit + math.min(limit / 10, 64 * 1024 * 1024) * (share or 1) then return false end
allowBoundedWrites(key)
return true
end
if ARGV[1] == 'Bounded' or ARGV[1] == 'AppBounded' then allowBoundedWrites(ARGV[2]) else useReserve(ARGV[2]) end
local call = redis.call
if ARGV[1] == 'AppBounded' or ARGV[1] == 'AppReserve' then
local probe = redis.pcall('SET', ARGV[2] .. ':arp-probe', '', 'XX')
if type(probe) == 'table' and probe.err then return probe end
call = redis.pcall
end
local replies, at = {}, 3
while at <= #ARGV do
local last = at + ARGV[at]
if ARGV[at + 1] == 'EVALSHA' then
local lastKey = at + 3 + ARGV[at + 3]
replies[#replies + 1] = scripts[ARGV[at + 2]]({unpack(ARGV, at + 4, lastKey)}, {unpack(ARGV, lastKey + 1, last)}) or false
else
replies[#replies + 1] = call(unpack(ARGV, at + 1, last))
end
at = last + 1
end
return replies
"""
WRITE_EVENTS_LUA = r"""
local function allowBoundedWrites(key) redis.pcall('DEL', key .. ':arp-probe') end
local function isRedisFull(key)
local reply = redis.pcall('SET', key .. ':arp-probe', '', 'XX')
return type(reply) == 'table' and string.find(reply.err or '', 'OOM', 1, true) ~= nil
end
local function useReserve(key, share)
if not isRedisFull(key) then return true end
local info = redis.pcall('INFO', 'memory')
local function bytes(field) return type(info) == 'string' and tonumber(string.match(info, '\n' .. field .. ':(%d+)')) or 0 end
local limit = bytes('maxmemory')
local used = bytes('used_memory') - bytes('mem_not_counted_for_evict') - bytes('mem_clients_normal')
if limit == 0 or used > limit + math.min(limit / 10, 64 * 1024 * 1024) * (share or 1) then return false end
allowBoundedWrites(key)
return true
end
local record, bytesKey, batch = KEYS[1], KEYS[2], ARGV[1]
if #KEYS > 2 and isRedisFull(record) and useReserve(record) then batch = '' end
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
SCHEDULE_LUA = r"""
do
local queues, off = ARGV[1] .. 'arp:eta:queues', ARGV[1] .. 'arp:eta:off'
if ARGV[2] == 'release' and redis.call('EXISTS', queues) == 0 then return {-1, '', {}} end
if ARGV[2] == 'count' and redis.call('EXISTS', queues, off) == 0 then return {-1, {}, {}} end
end
local function allowBoundedWrites(key) redis.pcall('DEL', key .. ':arp-probe') end
local function markRevoked(prefix, id, time, queue)
local marked, ofQueue = prefix .. 'arp:marked', prefix .. 'arp:revoke-marks:' .. queue
redis.call('ZREMRANGEBYSCORE', marked, '-inf', time[1] - 604800)
local isCancelled = (tonumber(redis.call('ZSCORE', marked, id)) or 0.5) % 1 == 0
if not isCancelled then redis.call('ZADD', marked, time[1] .. '.5', id) end
redis.call('ZREMRANGEBYSCORE', ofQueue, '-inf', (time[1] - 604800) .. '000')
redis.call('ZADD', ofQueue, time[1] .. '999', id)
for _, key in ipairs({marked, ofQueue}) do redis.call('EXPIRE', key, 604800) end
end""" + _OPEN_KEY_QUEUES_LUA + r"""local function revokeParked(prefix, ids, time)
local MAX_NAMESAKES = 8
for _, queue in ipairs(redis.call('SMEMBERS', prefix .. 'arp:lined')) do
local lines = openLines(prefix, queue, redis.call('HGET', prefix .. 'arp:traffic', queue), time)
for _, id in ipairs(lines.count() > 0 and ids or {}) do
for _, mark in ipairs(lines.marksOf(id, MAX_NAMESAKES)) do
markRevoked(prefix, id, time, queue)
lines.expedite(mark, id)
end
end
if lines.expedited then ring(prefix .. 'arp:bell:' .. queue) end
lines.close()
end
end
local function isoTimeMs(text)
if type(text) ~= 'string' then return end
local year, month, day, hour, minute, second, zone = string.match(text, '^(%d%d%d%d)-(%d%d)-(%d%d)T(%d%d):(%d%d):(%d%d%.?%d*)(.+)')
local sign, hours, minutes = string.match(zone == 'Z' and '+00:00' or zone or '', '^([-+])(%d%d):?(%d%d)$')
if not sign or tonumber(second) > 61 then return end
year, month = tonumber(month) < 3 and year - 1 or tonumber(year), (month + 9) % 12
local leapDays = math.floor(year / 4) - math.floor(year / 100) + math.floor(year / 400)
local days = year * 365 + leapDays + math.floor((153 * month + 2) / 5) + day - 719469
return math.ceil((((days * 24 + hour) * 60 + minute - (sign .. '1') * (hours * 60 + minutes)) * 60 + second) * 1000)
end
local function stampMembers(name, values)
local members = {}
for _, value in ipairs(type(values) == 'table' and values or {values}) do
local isExact = type(value) == 'string' or type(value) == 'number' and math.abs(value) < 1e14
if isExact then members[#members + 1] = '\n' .. cjson.encode({name, value}) end
end
return members
end
local function replacedCallMember(id) return '\nreplaced ' .. id end
local function headersIn(text)
local isJson, message = pcall(cjson.decode, text)
message = isJson and type(message) == 'table' and (message[1] or message)
return type(message) == 'table' and type(message.headers) == 'table' and message.headers or {}
end
local function findValue(text, field, pattern)
local _, at = string.find(text, field, 1, true)
return at and string.match(text, pattern, at + 1)
end
local function taskIdIn(text)
local id = findValue(text, '"id":', '^%s*"([^"]*)"') or findValue(text, '"correlation_id":', '^%s*"([^"]*)"')
if id and string.find(id, '\\', 1, true) then id = headersIn(text).id end
return type(id) == 'string' and id
end
local function holdsRevoke(store, member, cutoffField)
local revokedMs = tonumber(redis.call('ZSCORE', store.prefix .. 'arp:eta:revoked', member))
if not revokedMs or revokedMs < store.nowMs - 604800000 then return false end
if revokedMs > store.nowMs - 10800000 then return true end
return revokedMs > (store.cutoffMs or tonumber(redis.call('HGET', store.prefix .. 'arp:revoke-cutoffs', cutoffField)) or 0)
end
local function hasRevokedHeader(store, text, queue)
local mayHave = findValue(text, '"stamped_headers":', '^%s*%[%s*"') or findValue(text, '"arpeggio_replaced_calls":', '^%s*"')
if not mayHave then return false end
local function listIn(value) return type(value) == 'table' and value or {} end
local headers, cutoffField = headersIn(text), 'headers\n' .. queue
for _, name in ipairs(listIn(headers.stamped_headers)) do
for _, member in ipairs(stampMembers(name, listIn(headers.stamps)[name])) do
if holdsRevoke(store, member, cutoffField) then return true end
end
end
local isJson, calls = pcall(cjson.decode, headers['arpeggio_replaced_calls'])
for _, call in ipairs(listIn(isJson and calls)) do
local id = listIn(call)[2]
if type(id) == 'string' and holdsRevoke(store, replacedCallMember(id), cutoffField) then return true end
end
return false
end
local function isRevokedMessage(store, text, queue, id)
id = id or taskIdIn(text)
if id and store.hasMarks and redis.call('ZSCORE', store.prefix .. 'arp:marked', id) then return true end
return store.hasRevokes and (id and holdsRevoke(store, id, queue) or hasRevokedHeader(store, text, queue))
end
local function recordDiscard(store, text, queue)
local key, id = store.prefix .. 'arp:discarded:' .. queue, taskIdIn(text)
local isStored = id and (redis.call('ZSCORE', store.prefix .. 'arp:eta:revoked', id)
or redis.call('ZSCORE', store.prefix .. 'arp:revoke-marks:' .. queue, id))
if not isStored then return end
redis.pcall('ZADD', key, string.format('%.0f', store.nowMs), id)
redis.call('PEXPIRE', key, 604800000)
end
local function hasExpired(text, workerNowMs)
local expires = workerNowMs and findValue(text, '"expires":', '^%s*"([^"]*)"')
local expiresMs = expires and isoTimeMs(expires)
return expiresMs and expiresMs < workerNowMs and headersIn(text).expires == expires
end
local prefix = ARGV[1]
local base, marked, rules = prefix .. 'arp:eta:', prefix .. 'arp:marked', prefix .. 'arp:traffic'
local names, queues, off, revoked = base .. 'names', base .. 'queues', base .. 'off', base .. 'revoked'
local time = redis.call('TIME')
local now = time[1] * 1000 + time[2] / 1000
local function whole(number) return string.format('%.0f', math.ceil(number)) end
local function keysOf(queue) return base .. 'entries:' .. queue, base .. 'due:' .. queue, base .. 'lent:' .. queue end
local function isOff(queue) return redis.call('SISMEMBER', off, queue) == 1 end
local function firstOf(key) return tonumber(redis.call('ZRANGE', key, 0, 0, 'WITHSCORES')[2]) or math.huge end
local function inMs(at) return at == math.huge and -1 or math.max(0, math.ceil(at - now)) end
local function noteFirst(queue)
local _, due, lent = keysOf(queue)
local first = firstOf(due)
if first < math.huge and isOff(queue) then first = 0 end
first = math.min(first, firstOf(lent))
if first == math.huge then redis.call('ZREM', queues, queue) else redis.call('ZADD', queues, whole(first), queue) end
end
local function named(start)
return redis.call('ZRANGEBYLEX', names, '[' .. start .. '\n', '(' .. start .. '\v', 'LIMIT', 0, 200)
end
local function placeIn(name) return string.match(name, '\n(%x+)\n([^\n]*)$') end
local function read(queue, mark)
local entry = redis.call('HGET', (keysOf(queue)), mark)
if not entry then return end
local at = string.find(entry, '\n', 1, true)
local head = cjson.decode(string.sub(entry, 1, at - 1))
return string.sub(entry, at + 1), head[1], head[2], head[3]
end
local function remove(queue, mark, name)
local entries, due, lent = keysOf(queue)
if name then redis.call('ZREM', names, name) end
redis.call('HDEL', entries, mark)
return redis.call('ZREM', due, mark) + redis.call('ZREM', lent, mark)
end
local function drop(queue, mark) return remove(queue, mark, (select(2, read(queue, mark)))) end
local function markFor(queue, start)
for _, name in ipairs(named(start)) do
local mark, home = placeIn(name)
if home == queue then return mark end
end
local mark = start
repeat mark = string.sub(redis.sha1hex(mark), 1, 12) until redis.call('HEXISTS', (keysOf(queue)), mark) == 0
return mark
end
local function put(queue, list, start, delayMs, text)
local entries, due, lent = keysOf(queue)
local mark = markFor(queue, start)
local name = start .. '\n' .. mark .. '\n' .. queue
local cutoffMs = tonumber(redis.call('HGET', prefix .. 'arp:revoke-cutoffs', 'headers\n' .. queue))
cutoffMs = cutoffMs and math.min(cutoffMs, math.floor(now) - 10800000)
redis.call('HSET', entries, mark, cjson.encode({name, list, cutoffMs}) .. '\n' .. text)
redis.call('ZADD', names, 0, name)
redis.call('ZADD', due, whole(now + delayMs), mark)
redis.call('ZREM', lent, mark)
noteFirst(queue)
end
local function giveStartBack(queue)
local every = tonumber(string.match(redis.call('HGET', rules, queue) or '', '^%d+ %d+ (%d+)')) or 0
local key = rules .. ':next:' .. queue
if every > 0 and redis.call('EXISTS', key) == 1 then redis.call('DECRBY', key, whole(every)) end
end
local function isRevoked(id)
return redis.call('ZSCORE', marked, id) or (tonumber(redis.call('ZSCORE', revoked, id)) or 0) > now - 10800000
end
local BATCH_BYTES = 2 * 1024 * 1024
local REFUSED_RETRY_MS = 1000
local REQUEST_LOCK_MS = 1000
local operations = {}
local function removeOldRevokes() redis.call('ZREMRANGEBYSCORE', revoked, '-inf', whole(now - 604800000)) end
local function markIfRevoked(queue, text, cutoffMs)
local id = hasRevokedHeader({prefix = prefix, nowMs = now, cutoffMs = cutoffMs or 0}, text, queue) and taskIdIn(text)
if id then markRevoked(prefix, id, time, queue) end
end
local function limitRevokes()
local MAX_REVOKED = 50000
redis.call('ZREMRANGEBYRANK', revoked, 0, -MAX_REVOKED - 1)
redis.call('PEXPIRE', revoked, 604800000)
end
function operations.store()
local books, index, verdicts = ARGV[3], ARGV[4], {}
local revokes = {prefix = prefix, nowMs = now, hasRevokes = true, hasMarks = true}
for i = 5, #ARGV, 7 do
local queue, list, id, copy, tag, delayMs, text = unpack(ARGV, i, i + 6)
local verdict = isRevokedMessage(revokes, text, queue, id) and 'Revoked' or isOff(queue) and 'Off' or 'Stored'
verdicts[#verdicts + 1] = verdict
if verdict == 'Revoked' then recordDiscard(revokes, text, queue) end
if verdict == 'Stored' then
local wasHeld = tag ~= '' and redis.call('HDEL', books, tag) == 1
if wasHeld then
redis.call('ZREM', index, tag)
giveStartBack(queue)
end
if wasHeld or list == '' then put(queue, list, cjson.encode(id) .. '\n' .. cjson.encode(copy), delayMs, text) end
end
end
return verdicts
end
function operations.release()
local LEASE_TIMEOUT_MS = 30000
local wanted = #ARGV > 2 and {unpack(ARGV, 3)} or redis.call('ZRANGEBYSCORE', queues, '-inf', now, 'LIMIT', 0, 20)
local left, bytes, receipt, loans, first = 200, 0, whole(now + LEASE_TIMEOUT_MS), {}, math.huge
local function move(queue, from, upTo)
local _, due, lent = keysOf(queue)
local hasRevokes = redis.call('EXISTS', revoked) == 1
for _, mark in ipairs(redis.call('ZRANGEBYSCORE', from, '-inf', upTo, 'LIMIT', 0, left)) do
if bytes > BATCH_BYTES then return end
local text, name, list, cutoffMs = read(queue, mark)
if text and hasRevokes then markIfRevoked(queue, text, cutoffMs) end
left, bytes = left - 1, bytes + #(text or '')
if list == '' then
redis.call('ZREM', due, mark)
redis.call('ZADD', lent, receipt, mark)
loans[#loans + 1] = {queue, mark, text, from == lent and 1 or 0}
elseif list and type(redis.pcall('LLEN', list)) ~= 'number' then
redis.call('ZREM', due, mark)
redis.call('ZADD', lent, whole(now + REFUSED_RETRY_MS), mark)
else
remove(queue, mark, name)
if list then redis.call('LPUSH', list, text) end
end
end
end
for _, queue in ipairs(wanted) do
local function firstAt() return tonumber(redis.call('ZSCORE', queues, queue)) or math.huge end
local at = firstAt()
if at <= now then
local _, due, lent = keysOf(queue)
allowBoundedWrites(queues)
move(queue, lent, now)
move(queue, due, isOff(queue) and '+inf' or now)
noteFirst(queue)
ring(prefix .. 'arp:bell:' .. queue)
at = firstAt()
end
first = math.min(first, at)
end
return {inMs(#ARGV > 2 and first or firstOf(queues)), receipt, loans}
end
function operations.confirm()
for i = 4, #ARGV, 3 do
local queue, mark, isSent = unpack(ARGV, i, i + 2)
local _, due, lent = keysOf(queue)
if tonumber(redis.call('ZSCORE', lent, mark)) == tonumber(ARGV[3]) then
if isSent == '1' then
drop(queue, mark)
else
redis.call('ZREM', lent, mark)
redis.call('ZADD', due, whole(now + REFUSED_RETRY_MS), mark)
end
noteFirst(queue)
end
end
end
function operations.revoke()
removeOldRevokes()
local request = base .. 'revoking:' .. redis.sha1hex(table.concat(ARGV, '\n', 3))
if #ARGV > 12 and not redis.call('SET', request, '', 'NX', 'PX', REQUEST_LOCK_MS) then return end
for i = 3, #ARGV do
redis.call('ZADD', revoked, whole(now), ARGV[i])
for _, name in ipairs(named(cjson.encode(ARGV[i]))) do
local mark, queue = placeIn(name)
markRevoked(prefix, ARGV[i], time, queue)
redis.call('ZADD', (select(2, keysOf(queue))), 'XX', 0, mark)
noteFirst(queue)
end
end
limitRevokes()
revokeParked(prefix, {unpack(ARGV, 3)}, time)
end
function operations.revokeStamps()
removeOldRevokes()
local stamps = cjson.decode(ARGV[3])
for name, values in pairs(type(stamps) == 'table' and stamps or {}) do
if type(name) == 'number' then name, values = string.match(tostring(values), '^([^=]*)=([^=]*)') end
for _, member in ipairs(stampMembers(name, values)) do redis.call('ZADD', revoked, whole(now), member) end
end
limitRevokes()
end
function operations.find()
local found = {}
for i = 3, redis.call('EXISTS', names) == 1 and #ARGV or 0 do
if named(cjson.encode(ARGV[i]))[1] then found[#found + 1] = ARGV[i] end
end
return found
end
function operations.withdraw()
local found = {}
for i = 3, redis.call('EXISTS', names) == 1 and #ARGV or 0 do
for _, name in ipairs(named(cjson.encode(ARGV[i]))) do
local mark, queue = placeIn(name)
if redis.call('ZSCORE', (select(2, keysOf(queue))), mark) then
remove(queue, mark, name)
noteFirst(queue)
found[#found + 1] = ARGV[i]
end
end
end
return found
end
function operations.drop()
local queue, dropped, bytes = ARGV[3], 0, 0
local entries, due, lent = keysOf(queue)
local from = redis.call('EXISTS', due) == 1 and due or lent
for _, mark in ipairs(redis.call('ZRANGE', from, 0, 200 - 1)) do
if bytes > BATCH_BYTES then break end
bytes = bytes + redis.call('HSTRLEN', entries, mark)
dropped = dropped + drop(queue, mark)
end
noteFirst(queue)
return dropped
end
function operations.turn()
allowBoundedWrites(off)
redis.call(ARGV[4] == '1' and 'SREM' or 'SADD', off, ARGV[3])
redis.call('EXPIRE', off, 7776000)
noteFirst(ARGV[3])
end
function operations.count()
local counts, closed = {}, {}
for i = 3, #ARGV do
local count = redis.call('HLEN', (keysOf(ARGV[i])))
if count > 0 then counts[#counts + 1] = {ARGV[i], count} end
if isOff(ARGV[i]) then closed[#closed + 1] = ARGV[i] end
end
return {inMs(firstOf(queues)), counts, closed}
end
function operations.read()
local queue, found, bytes = ARGV[3], {}, 0
local last = ARGV[4] + math.min(ARGV[5], 200) - 1
for _, mark in ipairs(redis.call('ZRANGE', (select(2, keysOf(queue))), ARGV[4], last)) do
if bytes > BATCH_BYTES then break end
local text = read(queue, mark) or ''
found[#found + 1], bytes = {mark, text}, bytes + #text
end
return found
end
function operations.inspect()
local MAX_INSPECTED = 1000
local texts, bytes = {}, 0
for i = 4, #ARGV do
local speaker = base .. 'speaker:' .. ARGV[i]
local marks = redis.call('ZRANGE', (select(2, keysOf(ARGV[i]))), 0, MAX_INSPECTED - 1)
if marks[1] and (redis.call('GET', speaker) or ARGV[3]) == ARGV[3] then
redis.call('SET', speaker, ARGV[3], 'PX', REQUEST_LOCK_MS)
for _, mark in ipairs(marks) do
if #texts == MAX_INSPECTED or bytes > BATCH_BYTES then return texts end
texts[#texts + 1] = read(ARGV[i], mark) or ''
bytes = bytes + #texts[#texts]
end
end
end
return texts
end
return operations[ARGV[2]]()
"""
RECORD_ON_RABBIT_LUA = r"""
local PAUSED_MS, FULL_MS = 1000, 250
local PERMIT_CHECK_BATCH_SIZE = 200
local RULES_TTL_SECONDS = 7 * 86400
local function countPermits(places, most, time)
local count = redis.call('ZCARD', places)
if count < most then return count end
local checked = {}
for _, place in ipairs(redis.call('ZRANGE', places, 0, PERMIT_CHECK_BATCH_SIZE - 1)) do
local book, tag = string.match(place, '^([^\n]*)\n(.*)')
if redis.call('HEXISTS', book, tag) == 0 and redis.call('HEXISTS', book, tag .. '!') == 0 then
redis.call('ZREM', places, place)
count = count - 1
else
checked[#checked + 1] = time[1] .. '.' .. string.format('%06d', time[2])
checked[#checked + 1] = place
end
end
if #checked > 0 and #checked < count * 2 then redis.pcall('ZADD', places, unpack(checked)) end
return count
end
local function nextStart(key, queue, every, time)
local burst = math.max(1, math.floor(100 * 1000 / every))
local now = time[1] * 1000000 + time[2]
return math.max(tonumber(redis.call('GET', key .. ':next:' .. queue) or '0'), now - (burst - 1) * every), now
end
local function startsOf(key, queue, time)
local rule = redis.call('HGET', key, queue)
if not rule then return math.huge, 0 end
local paused, most, every = string.match(rule, '^(%d+) (%d+) (%d+)')
most, every = tonumber(most or 0), tonumber(every or 0)
if (string.match(rule, '^} (%d)', -3) or string.match(rule, '^%d+ %d+ %d+ %d+ %d+ (%d) ') or paused) == '1' then return 0, PAUSED_MS end
local starts, waitMs = math.huge, 0
if most > 0 then
starts = math.max(0, most - countPermits(key .. ':places:' .. queue, most, time))
if starts == 0 then return 0, FULL_MS end
end
if every > 0 then
local first, now = nextStart(key, queue, every, time)
starts = math.min(starts, math.max(0, math.floor((now - first) / every) + 1))
if starts == 0 then waitMs = math.min(math.ceil((first - now) / 1000), PAUSED_MS) end
if starts == 0 and every < 100 * 1000 then waitMs = math.max(waitMs, 100 / 2) end
end
return starts, waitMs
end
local function countTaken(key, queue, count)
redis.call('HINCRBY', key .. ':taken', queue, count)
end
local function noteStarts(key, queue, time, book, tags)
local rule = redis.call('HGET', key, queue)
if not rule or #tags == 0 then return end
local _, most, every = string.match(rule, '^(%d+) (%d+) (%d+)')
most, every = tonumber(most or 0), tonumber(every or 0)
if most > 0 then
local places = key .. ':places:' .. queue
for _, tag in ipairs(tags) do redis.call('ZADD', places, time[1], book .. '\n' .. tag) end
redis.call('EXPIRE', places, RULES_TTL_SECONDS)
end
if every > 0 then
local first = nextStart(key, queue, every, time) + #tags * every
redis.call('SET', key .. ':next:' .. queue, string.format('%.0f', first), 'EX', RULES_TTL_SECONDS)
end
end
local function allowBoundedWrites(key) redis.pcall('DEL', key .. ':arp-probe') end
local function isRedisFull(key)
local reply = redis.pcall('SET', key .. ':arp-probe', '', 'XX')
return type(reply) == 'table' and string.find(reply.err or '', 'OOM', 1, true) ~= nil
end
local function useReserve(key, share)
if not isRedisFull(key) then return true end
local info = redis.pcall('INFO', 'memory')
local function bytes(field) return type(info) == 'string' and tonumber(string.match(info, '\n' .. field .. ':(%d+)')) or 0 end
local limit = bytes('maxmemory')
local used = bytes('used_memory') - bytes('mem_not_counted_for_evict') - bytes('mem_clients_normal')
if limit == 0 or used > limit + math.min(limit / 10, 64 * 1024 * 1024) * (share or 1) then return false end
allowBoundedWrites(key)
return true
end
local book, index = KEYS[1] or '', KEYS[2]
local worker, request = cjson.decode(ARGV[1]), cjson.decode(ARGV[2])
local prefix = worker.prefix
local RELEASED = '!'
local HELD_SECONDS = '604800'
local time
local function serverTime()
time = time or redis.call('TIME')
return time
end
local function now() return request.now or serverTime()[1] end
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
local function keeperOf(state)
if not state.isHeld then return nil end
if redis.call('HEXISTS', state.book, state.tag) == 1 then return says(state, 'bookReturns') and 'Book' or 'RabbitMQ' end
return redis.call('HEXISTS', state.book, state.tag .. RELEASED) == 1 and 'Book' or nil
end
local older = {}
if worker.olderFormat == 'Attempts' then
local attempts, retried, RETRIED_SECONDS = prefix .. 'arp:attempts', prefix .. 'arp:retried', 3600
local function namesOf(message)
if not message.attempt then
local id, retries = string.match(message.call, '^(.*)%.([^.]*)#')
message.attempt, message.ofNewer = retries .. '.' .. id, retries .. '.' .. id .. '#'
end
return message.attempt, message.ofNewer
end
older.notes = retried
function older.verdictOf(message)
local tag, ofNewer = unpack(redis.call('HMGET', attempts, namesOf(message)))
return tag and tag ~= ofNewer and redis.call('HEXISTS', book, tag) == 1 and 'Copy'
end
function older.isOver(message)
local at, ofNewer = unpack(redis.call('ZMSCORE', retried, namesOf(message)))
return at and at ~= ofNewer
end
function older.callAnew(message, isPlain)
if not isPlain then redis.call('ZREM', retried, namesOf(message)) end
end
function older.noteHeld(message)
local attempt, ofNewer = namesOf(message)
redis.call('HSET', attempts, attempt, message.tag, ofNewer, message.tag)
end
function older.noteFinished(message, hasRun)
local attempt, ofNewer = namesOf(message)
if hasRun or redis.call('HGET', attempts, attempt) == message.tag then redis.call('HDEL', attempts, attempt, ofNewer) end
if message.overSeconds < RETRIED_SECONDS then return end
local second = serverTime()[1]
redis.call('ZADD', retried, second, attempt, second, ofNewer)
redis.call('ZREMRANGEBYSCORE', retried, 0, second - RETRIED_SECONDS)
redis.call('EXPIRE', retried, RETRIED_SECONDS)
end
else
local done = prefix .. 'arp:done'
function older.verdictOf(message)
if not message.isAgain then return nil end
for _, name in ipairs(redis.call('HKEYS', prefix .. 'arp:books')) do
local other = prefix .. 'unacked:' .. name
local count = other == book and 0 or redis.call('HEXISTS', other, message.tag) + redis.call('HEXISTS', other, message.tag .. RELEASED)
if count > 0 then return 'Held' end
end
end
function older.isOver(message)
if not message.isAgain then return false end
local times = redis.call('ZMSCORE', done, message.call, message.tag, message.tag .. '#')
local function has(at) return (tonumber(times[at]) or 0) > request.now end
return has(1) or (has(2) and not has(3))
end
function older.callAnew(message) redis.call('ZREM', done, message.tag, message.call) end
function older.noteHeld(message)
if message.isAgain then older.callAnew(message) end
end
function older.noteFinished(message)
if message.overSeconds == 0 then return end
local untilTime = string.format('%d', request.now + message.overSeconds + 1)
if string.sub(message.call, -1) == '0' then redis.call('ZREMRANGEBYSCORE', done, 0, request.now) end
redis.call('ZADD', done, untilTime, message.tag, untilTime, message.tag .. '#', untilTime, message.call)
end
end
local heldHere = 'Held' .. (worker.bookReturns and ' bookReturns' or '') .. (worker.resultIsLast and ' resultIsLast' or '')
.. '\n' .. book .. '\n'
local function noteHeld(message)
local isReturned = message.isLined and not worker.bookReturns
local held = isReturned and string.gsub(heldHere, '^Held', 'Held bookReturns') or heldHere
redis.call('SET', keyOf(message), held .. message.tag, 'EX', HELD_SECONDS)
older.noteHeld(message)
end
local BATCHING_SECONDS = 86400
local MAX_WITHDRAWN = 500
local rules, marked, revoked = prefix .. 'arp:traffic', prefix .. 'arp:marked', prefix .. 'arp:eta:revoked'
local isFull = isRedisFull(book)
if isFull then allowBoundedWrites(book) end
for at, message in ipairs(request.messages) do
redis.call('HSET', book, message.tag, ARGV[at + 2])
redis.call('ZADD', index, now(), message.tag)
older.callAnew(message, true)
noteHeld(message)
noteStarts(rules, message.queue, serverTime(), book, {message.tag})
end
for queue, count in pairs(request.taken) do countTaken(rules, queue, count) end
local queues, withdrawn = {}, {}
local isResting = redis.call('EXISTS', prefix .. 'arp:rest:' .. worker.pod) == 1
if not (isResting or isFull) and redis.call('ZCARD', marked) + redis.call('ZCARD', revoked) <= MAX_WITHDRAWN then
withdrawn = redis.call('ZRANGE', marked, 0, -1)
for _, member in ipairs(redis.call('ZRANGE', revoked, 0, -1)) do withdrawn[#withdrawn + 1] = member end
for _, queue in ipairs(request.queues) do
local rule = redis.call('HGET', rules, queue)
if not rule or string.find(rule, '^0 0 0') then queues[#queues + 1] = queue end
end
end
if #queues > 0 then redis.call('SET', prefix .. 'arp:batching:' .. request.incarnation, '1', 'EX', BATCHING_SECONDS) end
return cjson.encode({queues = queues, withdrawn = withdrawn, lastCopy = redis.call('GET', prefix .. 'arp:last-copy') or ''})
"""
STORE_IF_FREE_LUA = r"""
local standing = redis.call('GET', KEYS[1])
if standing then return standing end
for _, key in ipairs(KEYS) do
if ARGV[2] == '0' then redis.call('SET', key, ARGV[1]) else redis.call('SETEX', key, ARGV[2], ARGV[1]) end
end
redis.call('PUBLISH', KEYS[1], ARGV[1])
"""
STORE_IF_UNCHANGED_LUA = r"""
for at, key in ipairs(KEYS) do
local text = ARGV[at * 2 + 1]
if redis.sha1hex(redis.call('GET', key) or '') == ARGV[at * 2] then
if ARGV[1] == '0' then redis.call('SET', key, text) else redis.call('SETEX', key, ARGV[1], text) end
redis.call('PUBLISH', key, text)
end
end
"""

# Messages that wait for their eta (io/brokers/redis/schedule.lua)
HELD_ONLY_ARGUMENT = "arpeggio_held_only"
