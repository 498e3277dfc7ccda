-- Publishes a client's messages to one Redis list, in order, and wakes a worker. Returns 0, and publishes nothing, if
-- they are canvases and the operator accepts none on this queue (`takesCanvases` in
-- `core/queues/traffic/traffic-rules.ts`).
--
-- ARGV: the queue, the list, the queue's wake-up list, the key of all rules (empty unless the messages are
-- canvases), then the messages. None of these is in KEYS, because Redis would then require the permission to write the
-- rules.
--include wake-worker.lua
local queue, list, wakeList, rules = unpack(ARGV, 1, 4)
if rules ~= '' and string.match(redis.call('HGET', rules, queue) or '', '^%S+ %S+ %S+ %S+ (%S+)') ~= '1' then
  return 0
end
-- A wake-up list of the wrong type must fail before the push, since a refused caller sends again.
redis.call('LLEN', wakeList)
redis.call('LPUSH', list, unpack(ARGV, 5))
wakeWorker(wakeList)
return 1
