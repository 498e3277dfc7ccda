-- A helper that other scripts include: reads the record of one worker-driven run (a small canvas whose workers send
-- each next step), by its name or run id, and formats it as the lines that `record-codec.ts` parses. Returns nil if
-- there is none.
local function readRecord(prefix, index, run, withMessage)
  local run48 = #run == 12 and run or redis.call('HGET', index .. 'records', run)
  if not run48 then return nil end
  local flat, fields, claims = redis.call('HGETALL', recordKey(prefix, run48)), {}, {}
  for at = 1, #flat, 2 do
    if tonumber(flat[at]) then claims[#claims + 1] = flat[at] .. ' ' .. flat[at + 1] else fields[flat[at]] = flat[at + 1] end
  end
  -- Namespaces may share a Redis.
  if fields.index ~= index then return nil end
  local flags = (fields.owed and 'owed ' or '') .. (fields.cancelled and 'cancelled' or '')
  local lines = {fields.name, fields.at, fields.owner or 'Workers', flags, table.concat(claims, ','), fields.meta,
    withMessage and fields.message or ''}
  return table.concat(lines, '\n'), fields
end
