-- Part of `read-depths.lua`: reads the lease of each worker pod, and its cordon (the order to take no more tasks). It
-- adds these fields to the reply:
--
-- - leases: (pod UID, lease of its latest worker process).
-- - resting: (pod UID, milliseconds until its cordon expires), for pods that the operator has cordoned.
-- - ejections: (pod UID, its latest ejection).

local function readPods(uids, count)
  local leases, cordoned, ejections = add('leases', {}), add('resting', {}), add('ejections', {})
  if count == 0 then return end
  local keys = {}
  for at = 1, count do
    local uid = uids[at]
    keys[3 * at - 2], keys[3 * at - 1], keys[3 * at] = prefix .. 'arp:i:' .. uid, prefix .. 'arp:rest:' .. uid, prefix .. 'EJECTION_KEY' .. uid
  end
  local values, leaseKeys = redis.call('MGET', unpack(keys)), {}
  for at = 1, count do leaseKeys[at] = prefix .. 'arp:w:' .. uids[at] .. '.' .. (values[3 * at - 2] or '') end
  for at, text in ipairs(redis.call('MGET', unpack(leaseKeys))) do
    local uid, start, cordon, ejection = uids[at], unpack(values, 3 * at - 2, 3 * at)
    if start and text then leases[#leases + 1], leases[#leases + 2] = uid, text end
    if ejection then append(ejections, uid, ejection) end
    local cordonMs = cordon and cordon ~= 'EJECTION_CORDON' and redis.call('PTTL', keys[3 * at - 1]) or 0
    -- A worker that records its tasks in batches may have a task that this reading lacks, even if it no longer reports.
    -- So it does not count as cordoned yet.
    local isCordoned = cordonMs > 0 and redis.call('EXISTS', prefix .. 'BATCHING_KEY' .. uid .. '.' .. (start or '')) == 0
    if isCordoned then append(cordoned, uid, cordonMs) end
  end
end
