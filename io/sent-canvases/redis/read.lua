-- Reads records. ARGV: the connection's `resultKeyPrefix`, the beginning of the indexes, '1' to read the messages too, then
-- names or 48 bits. Returns a text for each, which is empty where there is none.
--include records.lua
--include read-record.lua
local texts = {}
for at = 4, #ARGV do texts[at - 3] = readRecord(ARGV[1], ARGV[2], ARGV[at], ARGV[3] ~= '') or '' end
return texts
