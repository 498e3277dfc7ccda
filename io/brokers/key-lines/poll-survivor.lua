-- Tells a worker what it has to do for a unique call that has run for a while. Workers call it once a second.
--
-- ARGV: the prefix of the keys, the header `UNIQUE_HEADER` of the survivor, its id, and `Active` if the worker has run
-- the survivor or a task of its replacement since its last poll. That renews the lease of a replacement.
-- Returns the JSON of a `SurvivorPoll` (`key-lines.ts`).

--include open-lines.lua

local prefix, header, id, activity = unpack(ARGV)
local name, queue = string.match(header, '^(%x+) (.+)')
local base = name and prefix .. 'LINES_KEY' .. queue .. '$'
local group = cjson.decode(name and redis.call('HGET', base .. 'calls', name) or '{}')
local survivor = group.running
if not survivor or survivor.id ~= id then return '{"status":"Ended"}' end

local poll = {status = survivor.isRevoked and 'Revoked' or survivor.book and 'Running' or 'Away', replacedAt = survivor.replacedAt}
if survivor.isReplaced or redis.call('EXISTS', base .. 'merged$' .. survivor.merged) == 1 then
  local lines = openLines(prefix, queue, redis.call('HGET', prefix .. 'RULES_KEY', queue), redis.call('TIME'))
  poll.merged = lines.pollSurvivor(name, group, activity == 'Active')
  lines.close()
end
return cjson.encode(poll)
