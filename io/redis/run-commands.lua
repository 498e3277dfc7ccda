-- Runs commands in one step, also on a full Redis, which refuses every MULTI up to version 7.0. Returns their replies.
--
-- ARGV: `Bounded` or `Reserve`; a key that the account may use; then for each command the number of its words, and these.
-- A caller may put a table `scripts` of functions by digest before this text. EVALSHA then calls one of those.
--include reserve.lua

if ARGV[1] == 'Bounded' then allowBoundedWrites(ARGV[2]) else useReserve(ARGV[2]) end
local replies, at = {}, 3
while at <= #ARGV do
  local last = at + ARGV[at]
  if ARGV[at + 1] == 'EVALSHA' then
    local lastKey = at + 3 + ARGV[at + 3]
    replies[#replies + 1] = scripts[ARGV[at + 2]]({unpack(ARGV, at + 4, lastKey)}, {unpack(ARGV, lastKey + 1, last)}) or false
  else
    replies[#replies + 1] = redis.call(unpack(ARGV, at + 1, last))
  end
  at = last + 1
end
return replies
