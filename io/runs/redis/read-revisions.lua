-- Reads the revisions of many runs, by which the operator detects that Redis has lost data.
--
-- KEYS: head and state slots of each run.
-- Returns one text with the revisions separated by spaces, because a reply with many elements is costly for the client
-- to decode. `-` means that the head or the state slots are missing.

local revisions = {}
for i = 1, #KEYS, 2 do
  revisions[#revisions + 1] = redis.call('EXISTS', KEYS[i + 1]) == 1 and redis.call('HGET', KEYS[i], 'rev') or '-'
end
return {table.concat(revisions, ' ')}
