-- Reads the records of worker-driven runs (small canvases whose workers send each next step). ARGV: the connection's
-- `resultKeyPrefix`, the key prefix of the indexes, '1' to include the canvas messages, then names or run ids. Returns
-- a text for each, which is empty where there is no record.
--include records.lua
--include read-record.lua
local texts = {}
for at = 4, #ARGV do texts[at - 3] = readRecord(ARGV[1], ARGV[2], ARGV[at], ARGV[3] ~= '') or '' end
return texts
