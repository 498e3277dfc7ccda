-- Deletes the records of worker-driven runs (small canvases whose workers send each next step). A sender calls it when
-- the first message could not be sent, so that the operator does not start the canvas.
-- ARGV: the connection's `resultKeyPrefix`, the key prefix of the indexes, then the names.
--include records.lua
--include remove-from-indexes.lua
removeRecords(ARGV[1], ARGV[2], {unpack(ARGV, 3)})
return #ARGV - 2
