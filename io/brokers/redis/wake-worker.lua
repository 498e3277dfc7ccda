-- Wakes one idle worker of a queue. Workers poll before they wait, so a bell that expires loses nothing.
local function ring(bell)
  if redis.call('LPUSH', bell, '1') == 1 then redis.call('EXPIRE', bell, BELL_SECONDS)
  else redis.call('LTRIM', bell, 0, BELL_BYTES - 1) end
end
