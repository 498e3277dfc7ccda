-- Wakes one idle worker of a queue.
local function ring(bell)
  redis.call('LPUSH', bell, '1')
  redis.call('LTRIM', bell, 0, BELL_BYTES - 1)
end
