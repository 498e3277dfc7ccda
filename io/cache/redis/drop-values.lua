-- Deletes the cache entries whose large values are in certain folders. An entry written by 0.3.0 is not in `sharers`,
-- and is the only one of its folder.
--
-- KEYS: see `entries.lua`.
-- ARGV: the folders.
-- Returns 0.

--include entries.lua

for _, folder in ipairs(ARGV) do
  local texts = sharing(folder, -1)
  texts[#texts + 1] = redis.call('HGET', folders, folder) or ''
  for _, text in ipairs(texts) do
    local key = string.match(text, ' (%x+)$')
    local entry = key and read(key)
    if entry and entry.folder == folder then drop(key) end
  end
end
return 0
