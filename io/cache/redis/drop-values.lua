-- Deletes the entries of the task result cache whose results are in the given folders of the store for large values.
-- The index `sharers` lists the entries of each folder. An entry written by 0.3.0 is missing from that index, so the
-- script also reads the hash `folders`, which names one entry for each folder. In 0.3.0 a folder had only one.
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
