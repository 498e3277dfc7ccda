-- Lets the rest of a script write although Redis is full. Redis refuses a script for memory only at its first write, and
-- never refuses a deletion. Call it only where the total that can be written is bounded: by the number of pods, queues or
-- running tasks, or by what the same script deletes. Everything else goes through `reserve.lua`.
-- `key` is any key that the account may use. It is not touched.
local function allowBoundedWrites(key) redis.pcall('DEL', key .. ':arp-probe') end
