-- Runs commands atomically, even on a full Redis, which refuses every MULTI up to version 7.0.
--
-- ARGV: a mode; a key that the account may use; then for each command the number of its words, and the words. The modes
-- are `Bounded` (`bounded-writes.lua`) and `Reserve` (`reserve.lua`). `AppBounded` and `AppReserve` also act like
-- MULTI: they run all commands or none, and a command's error is its reply.
-- Returns the replies of the commands.
--
-- A caller may define a table `scripts` of functions by digest before this text. EVALSHA then calls one of those.

--include reserve.lua

if ARGV[1] == 'Bounded' or ARGV[1] == 'AppBounded' then allowBoundedWrites(ARGV[2]) else useReserve(ARGV[2]) end
local call = redis.call
if ARGV[1] == 'AppBounded' or ARGV[1] == 'AppReserve' then
  -- Refuse before the first command: a PUBLISH would be delivered, and a deletion would lift the limit for the rest.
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
