-- Wakes one idle worker of a queue, by pushing to the wake-up list on which they block. Workers poll before they wait,
-- so nothing is lost if the wake-up list expires.
local function wakeWorker(wakeList, ttlSeconds)
  if redis.call('LPUSH', wakeList, '1') == 1 then redis.call('EXPIRE', wakeList, ttlSeconds or WAKE_LIST_TTL_SECONDS)
  else redis.call('LTRIM', wakeList, 0, MAX_WAKE_LIST_LENGTH - 1) end
end
