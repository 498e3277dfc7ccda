-- Looks up entries of the cache for a run. A hit counts as a use, and makes the run a user of the entry's large value.
--
-- KEYS: see `entries.lua`.
-- ARGV: the run, `folderUsersPrefix`, then the key and the maximum age in milliseconds for each query.
-- Returns the metadata and the result for each query, or two '' for a miss. It stops early if the reply gets too large.

--include ../../redis/reserve.lua
useReserve(KEYS[1], 1)
--include entries.lua

local found, bytes = {}, 0
for i = 3, #ARGV, 2 do
  local entry = read(ARGV[i])
  local isFresh = entry and now < entry.expires and now < entry.at + ARGV[i + 1]
  local result = isFresh and redis.call('HGET', results, ARGV[i])
  found[#found + 1] = result and entry.text or ''
  found[#found + 1] = result or ''
  if result then
    use(ARGV[i], entry.folder)
    if entry.folder ~= '' then redis.call('SADD', ARGV[2] .. entry.folder, ARGV[1]) end
    bytes = bytes + entry.bytes
    if bytes > MAX_CACHE_REPLY_BYTES then break end
  end
end
return found
