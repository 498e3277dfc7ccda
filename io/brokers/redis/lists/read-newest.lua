-- Reads the messages of a list, the newest first, up to a limit in number and bytes.
--
-- KEYS: the list.
-- ARGV: the maximum number of messages, and of bytes.
-- Returns 1 if it has read the complete list and otherwise 0, and the texts.

-- How many bytes one command reads, if messages are of similar length.
local BATCH_BYTES = 1024 * 1024

local maxMessages, maxBytes, batchSize = tonumber(ARGV[1]), tonumber(ARGV[2]), 1
local texts, bytes = {}, 0
while #texts < maxMessages do
  local part = redis.call('LRANGE', KEYS[1], #texts, math.min(#texts + batchSize, maxMessages) - 1)
  for _, text in ipairs(part) do
    bytes = bytes + #text
    if bytes > maxBytes then return {0, texts} end
    texts[#texts + 1] = text
  end
  if #part < batchSize and #texts < maxMessages then return {1, texts} end
  batchSize = math.max(1, math.min(500, math.floor(BATCH_BYTES * #texts / math.max(1, bytes))))
end
return {0, texts}
