-- Creates the stored state of a run, or returns the state if it exists. A new run gets a 48-bit run id, which its task
-- ids will contain: the first of several candidates that no other run uses. From then on the key `slots`, with the
-- state of each task, exists. If that key is missing, the run counts as lost, whatever else remains of it.
-- A new run keeps the signals that were stored for it before its start (`store-signal.lua`), unless its spec has
-- changed since.
--
-- KEYS: the run's head (metadata), state slots, retained results and outbox; the registry of live runs by run id; the
-- fencing token (fence); the index of the namespace's runs; the run's references (`retention/reference.lua`); and for
-- each candidate id the key with which an ended run may have reserved it.
-- ARGV: fence, the run's UID, plan version, digest of the spec, `1` to only find an existing run, the permit of its
-- limit or '', the name of its Workflow or '', the candidate run ids.
-- Returns `Begun`, `1` if the run is new or else `0`, and the stored run (`stored-run.lua`). A refusal is one of these:
-- - `StaleFence`, and the current fence.
-- - `HeadMissing`: the run was only to be found, and does not exist.
-- - `Crowded`: all candidate ids are in use.
-- - `Compacted`: the run has references in place of its results. The caller must restore the results, and call again.

--include ../../redis/reserve.lua
useReserve(KEYS[1], 1)

local head, slots, retained, outbox = KEYS[1], KEYS[2], KEYS[3], KEYS[4]
--include stored-run.lua
--include namespace-index.lua
local fence = tonumber(redis.call('GET', KEYS[6]) or '0')
if tonumber(ARGV[1]) < fence then return {'StaleFence', tostring(fence)} end
local existing = redis.call('EXISTS', head, slots)
local run48 = existing == 2 and redis.call('HGET', head, 'run48')
local isNew = '0'
if run48 then
  redis.call('HSETNX', KEYS[5], run48, ARGV[2])
  for i = 1, 4 do redis.call('PERSIST', KEYS[i]) end
elseif ARGV[5] == '1' then
  return {'HeadMissing'}
else
  for i = 8, #ARGV do
    if (redis.call('GET', KEYS[i + 1]) or ARGV[2]) == ARGV[2] then
      redis.call('HSETNX', KEYS[5], ARGV[i], ARGV[2])
      if redis.call('HGET', KEYS[5], ARGV[i]) == ARGV[2] then run48 = ARGV[i] break end
    end
  end
  if not run48 then return {'Crowded'} end
  local now = redis.call('TIME')
  local ms = string.format('%.0f', now[1] * 1000 + math.floor(now[2] / 1000))
  local left = existing > 0 and redis.call('HMGET', head, 'rev', 'digest')
  if left and not left[1] and left[2] == ARGV[4] then
    redis.call('PERSIST', head)
  else
    redis.call('DEL', head, retained, outbox)
  end
  redis.call('SET', slots, '')
  redis.call('HSET', head, 'uid', ARGV[2], 'run48', run48, 'rev', 0, 'round', 0, 'roundsAt', '', 'retried', 0, 'planVersion', ARGV[3],
    'digest', ARGV[4], 'cancelled', '', 'begunAtMs', ms)
  if ARGV[6] ~= '' then redis.call('HSET', head, 'permit', ARGV[6]) end
  if ARGV[7] ~= '' then redis.call('HSET', head, 'workflow', ARGV[7]) end
  isNew = '1'
end
if tonumber(ARGV[1]) > fence then redis.call('SET', KEYS[6], ARGV[1]) end
addToIndex(KEYS[7], ARGV[2])
if redis.call('EXISTS', KEYS[8]) == 1 then return {'Compacted'} end
return {'Begun', isNew, unpack(stored())}
