-- Deletes records. A sender calls it when the first message could not be sent, so that the audit does not start the canvas.
-- ARGV: the connection's `resultKeyPrefix`, the beginning of the indexes, then names.
--include records.lua
--include unlist.lua
removeRecords(ARGV[1], ARGV[2], {unpack(ARGV, 3)})
return #ARGV - 2
