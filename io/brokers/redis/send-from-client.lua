-- Pushes a client's messages to one list, in their order. Returns 0, and pushes nothing, if they are canvases and the
-- operator takes none from this queue (`takesCanvases` in core/traffic/traffic-rules.ts).
-- ARGV: the queue, the list, the queue's bell, the key of all rules (empty unless they are canvases), then the messages.
-- None is among KEYS, because Redis would then ask for the right to write the rules.
--include ring.lua
local queue, list, bell, rules = unpack(ARGV, 1, 4)
if rules ~= '' and string.match(redis.call('HGET', rules, queue) or '', '^%S+ %S+ %S+ %S+ (%S+)') ~= '1' then
  return 0
end
-- A bell of a wrong type must fail before the push, since a refused caller sends again.
redis.call('LLEN', bell)
redis.call('LPUSH', list, unpack(ARGV, 5))
ring(bell)
return 1
