-- Computes the fingerprint that identifies an entry of a list (`mark` in TypeScript). It covers only the length and
-- both ends, in which Celery's messages differ, because hashing 100 MB would block the server.

local function fingerprintOf(text)
  local ends = #text <= 8192 and text or string.sub(text, 1, 4096) .. string.sub(text, -4096)
  return string.sub(redis.sha1hex(#text .. ':' .. ends), 1, MARK_LENGTH)
end
