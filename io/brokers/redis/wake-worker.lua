-- Wakes one idle worker of a queue. Workers poll before they wait, so a bell that expires loses nothing.
local function ring(bell)
  if redis.call('LPUSH', bell, '1') == 1 then redis.call('EXPIRE', bell, WAKE_LIST_TTL_SECONDS)
  else redis.call('LTRIM', bell, 0, MAX_WAKE_LIST_LENGTH - 1) end
end
