-- Reads the backlog counts of queues: the due tasks of Workflows that backpressure holds in the operator.
--
-- ARGV: the key prefix, then the queues.
-- Returns the count of each queue, summed over the 256 shards.

local held = {}
for q = 2, #ARGV do
  local keys, sum = {}, 0
  for shard = 0, 255 do keys[shard + 1] = ARGV[1] .. 'arp:q:' .. shard .. ':' .. ARGV[q] end
  if redis.call('EXISTS', unpack(keys)) > 0 then
    for _, key in ipairs(keys) do
      for _, count in ipairs(redis.call('HVALS', key)) do sum = sum + tonumber(count) end
    end
  end
  held[q - 1] = sum
end
return held
