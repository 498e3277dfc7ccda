-- Revokes a deduplicated (`unique`) call for all its callers, in whichever queue it is.
--
-- ARGV: the key prefix, and the id of the primary or of any duplicate.
-- Returns the ids that the caller must revoke with `terminate`: that id, and the id of the running primary.
--
-- The operator and every worker that receives the revoke call this script. The first reply is cached briefly under
-- `revoked$<id>`, so that a slow worker terminates the same primary, and revokes no call that was sent later.

--include open-key-queues.lua
--include ../revokes/discards.lua

local REPLY_TTL_MS = 10000

local prefix, id = ARGV[1], ARGV[2]
local replyKey = prefix .. 'KEY_QUEUES_KEY' .. '$revoked$' .. id
local survivor = redis.call('GET', replyKey)
if not survivor then
  local time = redis.call('TIME')
  allowBoundedWrites(replyKey)
  for _, queue in ipairs(redis.call('SMEMBERS', prefix .. 'KEYED_QUEUES_KEY')) do
    local lines = openLines(prefix, queue, redis.call('HGET', prefix .. 'RULES_KEY', queue), time)
    local isFound, runningId = lines.revokeGroup(id)
    if isFound then
      survivor = runningId
      lines.close()
      ring(prefix .. 'WAKE_LIST_KEY' .. queue)
      break
    end
  end
  -- The tasks of the primary's replacement may wait in any queue and outlast the group, so the revoke is stored for
  -- them.
  if survivor then
    redis.call('ZADD', prefix .. 'REVOKED_KEY', time[1] .. string.format('%03d', time[2] / 1000), replacedCallMember(survivor))
    redis.call('PEXPIRE', prefix .. 'REVOKED_KEY', MAX_REVOKE_AGE_MS)
  end
  redis.call('SET', replyKey, survivor or id, 'PX', REPLY_TTL_MS)
end
return survivor and survivor ~= id and {id, survivor} or {id}
