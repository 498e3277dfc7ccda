-- Samples the etas of a queue's waiting messages, so that the operator can tell whether the backlog is due yet. The
-- samples are evenly spaced over all lists, so a longer list gets more of them. The script searches each message for
-- `"eta":` instead of decoding it. The body cannot contain that text, because it is base64.
--
-- KEYS: the lists of the queue.
-- Returns the eta of each sampled message, or an empty string if it has none.

local lengths, total, etas, bytes = {}, 0, {}, 0
for i, list in ipairs(KEYS) do
  lengths[i] = redis.call('LLEN', list)
  total = total + lengths[i]
end
local count, list, before = math.min(total, MAX_SAMPLED_MESSAGES), 1, 0
for n = 0, count - 1 do
  if bytes > MAX_SAMPLED_BYTES then break end
  local at = math.floor(n * total / count)
  while at >= before + lengths[list] do before, list = before + lengths[list], list + 1 end
  local text = redis.call('LINDEX', KEYS[list], before - at - 1)
  local found = string.find(text, '"eta":', 1, true)
  bytes = bytes + #text
  etas[n + 1] = found and string.match(text, '^%s*"([^"]*)"', found + 6) or ''
end
return etas
