-- Writes a whole run back after Redis has lost data. It never overwrites the same or a newer revision, and implements
-- the rules of `core/runs/workflow/recovery/restore.ts`.
--
-- KEYS: the run's head (metadata), state slots (8 bytes per task), retained results and outbox; the fencing token
-- (fence); the registry of live runs; the index of the namespace's runs.
-- ARGV, as `redis-run-store.ts` writes it: fence, revision, uid, 48-bit run id, state slots, the key prefix of
-- backlog counts (of tasks that the operator holds back). Then the sizes of five sections, and the sections: head,
-- retained results, outbox, backlog counts, and the fields of the stored results to keep as they are. The head must
-- have a field for each queue that has a backlog count.
-- Returns `Restored` and the revision. A refusal is `StaleFence` and the current fence, `StaleRev` and the stored run
-- (`stored-run.lua`), or `Crowded` and the uid of the run that has the id.

--include ../../redis/reserve.lua
useReserve(KEYS[1], 1)

local head, slots, retained, outbox = KEYS[1], KEYS[2], KEYS[3], KEYS[4]
--include stored-run.lua
--include clear-backlog-counts.lua
--include namespace-index.lua
local fence = tonumber(redis.call('GET', KEYS[5]) or '0')
if tonumber(ARGV[1]) < fence then return {'StaleFence', tostring(fence)} end
local rev = redis.call('EXISTS', slots) == 1 and redis.call('HGET', head, 'rev')
if rev and tonumber(rev) >= tonumber(ARGV[2]) then return {'StaleRev', unpack(stored())} end
local owner = redis.call('HGET', KEYS[6], ARGV[4])
if owner and owner ~= ARGV[3] then return {'Crowded', owner} end
redis.call('HSET', KEYS[6], ARGV[4], ARGV[3])
if tonumber(ARGV[1]) > fence then redis.call('SET', KEYS[5], ARGV[1]) end
addToIndex(KEYS[7], ARGV[3])
clearBacklogCounts(head, ARGV[6], ARGV[3])
redis.call('DEL', head, slots, outbox)
local stays, obsolete = {}, {}
for i = #ARGV - ARGV[11] + 1, #ARGV do stays[ARGV[i]] = true end
for _, field in ipairs(redis.call('HKEYS', retained)) do if not stays[field] then obsolete[#obsolete + 1] = field end end
for i = 1, #obsolete, 1000 do redis.call('HDEL', retained, unpack(obsolete, i, math.min(i + 999, #obsolete))) end
redis.call('PERSIST', retained)
local p = 12
local function write(command, key, count)
  for i = p, p + count - 1, 1000 do redis.call(command, key, unpack(ARGV, i, math.min(i + 999, p + count - 1))) end
  p = p + count
end
write('HSET', head, tonumber(ARGV[7]))
redis.call('SET', slots, ARGV[5])
write('HSET', retained, tonumber(ARGV[8]))
write('RPUSH', outbox, tonumber(ARGV[9]))
for i = p, p + ARGV[10] - 1, 2 do redis.call('HSET', ARGV[6] .. ARGV[i], ARGV[3], ARGV[i + 1]) end
return {'Restored', ARGV[2]}
