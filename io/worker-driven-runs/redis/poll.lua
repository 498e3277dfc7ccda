-- The operator periodically checks worker-driven runs (small canvases whose workers send each next step), to find those
-- that have ended or stalled. This script reads the records for one check: those that workers have flagged, those that
-- the caller names (`hints`), and one page of a scan over all live runs. It renews the expiry of the scanned records.
-- It implements `poll` in `record-store.ts`.
--
-- ARGV: the connection's `resultKeyPrefix`, the key prefix of the indexes, and the `PollRequest` as JSON with the added
-- fields `attentionBatchSize` and `headsBatchSize`.
-- Returns the time; whether more runs are flagged; the numbers of live runs, of their steps, and of their succeeded
-- steps; the records; the first runs that wait for capacity in the engine; and for each TaskQueue the names of runs
-- that were promised a Workflow.
--include records.lua
--include read-record.lua
--include remove-from-indexes.lua

local prefix, index, request = ARGV[1], ARGV[2], cjson.decode(ARGV[3])
local records, isRead, backlog, promised = {}, {}, {}, {}
local live = redis.call('ZCARD', index .. 'driven')
if live == 0 then
  -- Expired records leave stale counts behind.
  if redis.call('EXISTS', index .. 'counts') == 1 then redis.call('DEL', index .. 'counts', index .. 'attention', index .. 'backlog') end
  return {nowMs(), 0, 0, '0', '0', records, backlog, promised}
end

local function visit(run)
  local text, fields = readRecord(prefix, index, run, false)
  if not text then
    if #run ~= 12 then removeRecords(prefix, index, {run}) end
  elseif not isRead[fields.name] and fields.owner ~= 'Finished' then
    isRead[fields.name], records[#records + 1] = true, text
  end
  return text
end

local flagged = redis.call('SPOP', index .. 'attention', request.attentionBatchSize)
for _, name in ipairs(flagged) do visit(name) end
for _, run in ipairs(request.hints) do visit(run) end
local scan = request.scan
if scan.count > 0 then
  for _, name in ipairs(redis.call('ZRANGE', index .. 'driven', scan.offset, scan.offset + scan.count - 1)) do
    if visit(name) then renew(recordKey(prefix, redis.call('HGET', index .. 'records', name))) end
  end
  for _, name in ipairs({'records', 'driven', 'counts', 'backlog'}) do renew(index .. name) end
end

-- A member begins with its queue and a line feed, so the next queue begins after the character that follows that.
local from = '-'
while #backlog < 100 * request.headsBatchSize do
  local first = redis.call('ZRANGEBYLEX', index .. 'backlog', from, '+', 'LIMIT', 0, 1)[1]
  if not first then break end
  from = '(' .. string.match(first, '^[^\n]*') .. '\11'
  for _, member in ipairs(redis.call('ZRANGEBYLEX', index .. 'backlog', '[' .. first, from, 'LIMIT', 0, request.headsBatchSize)) do
    if redis.call('HEXISTS', index .. 'records', string.match(member, '[^\n]*$')) == 1 then backlog[#backlog + 1] = member
    else redis.call('ZREM', index .. 'backlog', member) end
  end
end

for at, taskQueue in ipairs(request.taskQueues) do
  local key = index .. 'owed:' .. taskQueue
  promised[at] = redis.call('ZRANGE', key, 0, request.headsBatchSize - 1)
  if #promised[at] > 0 then
    renew(key)
    if not redis.call('ZSCORE', index .. 'driven', promised[at][1]) then redis.call('ZREM', key, promised[at][1]) end
  end
end

local total, done = unpack(redis.call('HMGET', index .. 'counts', 'total', 'done'))
return {nowMs(), #flagged == request.attentionBatchSize and 1 or 0, live, total or '0', done or '0', records, backlog, promised}
