// Lua fragments that the scripts of the run store share: returning a whole run, mapping state slots to the fields of
// retained results, adding a run to its namespace's index, and clearing its backlog counts.
import { endedRunTtlSeconds } from '../run-keys.ts';

/**
 * Maximum size of one retained text in a reply, and of all of them together. For other texts only the length is
 * returned.
 */
const maxInlineTextBytes = 256 * 1024;
const maxInlineTotalBytes = 2 * 1024 * 1024;

/**
 * Defines `stored()`, which returns a whole run in the form that `decode-run.ts` decodes. For retained texts that are
 * too long, alone or together, it returns the length. Needs the locals `head`, `slots`, `kept` and `outbox`.
 */
export const readRunLua = `
local function texts()
  local given, asked, left = {}, {}, ${maxInlineTotalBytes}
  local function give()
    if #asked == 0 then return end
    for i, text in ipairs(redis.call('HMGET', kept, unpack(asked))) do
      given[#given + 1] = asked[i]
      given[#given + 1] = text
    end
    asked = {}
  end
  for _, field in ipairs(redis.call('HKEYS', kept)) do
    local length = redis.call('HSTRLEN', kept, field)
    if length <= ${maxInlineTextBytes} and length <= left then
      left = left - length
      asked[#asked + 1] = field
      if #asked == 1000 then give() end
    else
      given[#given + 1] = field
      given[#given + 1] = length
    end
  end
  give()
  return given
end
local function stored()
  return {redis.call('HGETALL', head), redis.call('GET', slots), texts(), redis.call('LRANGE', outbox, 0, -1)}
end`;

/**
 * `core/workflow/state/expanded-map.ts` in Lua. `fieldOf(at)` returns the field under which the text of a slot is
 * retained. `slotOf(step, member)` returns the slot. The head is read only once, at the first call, so a map that
 * expands later is missed. In a run without maps it is not read at all.
 *
 * Needs the locals `head` and `expanded`, the head's field `maps`. That is `1` once an outermost map has been expanded.
 * Inner maps make the head long, so in a run with these the field then caches a list of the outermost maps, and later
 * calls read nothing else.
 */
export const expandedMapsLua = `
local function outermostMaps()
  if expanded ~= '1' then return expanded or '' end
  local listed, hasInner = '', false
  local fields = redis.call('HGETALL', head)
  for i = 1, #fields, 2 do
    local kind, map = string.match(fields[i], '^([mn]):(%d+)$')
    if kind == 'm' then listed = listed .. map .. ' ' .. fields[i + 1] .. ',' end
    hasInner = hasInner or kind == 'n'
  end
  if hasInner then redis.call('HSET', head, 'maps', listed) end
  return listed
end
local owners
local function ownersOf()
  if owners then return owners end
  owners = {}
  for map, base, count, width in string.gmatch(outermostMaps(), '(%d+) (%d+) (%d+) (%d+),') do
    owners[#owners + 1] = {first = map + 1, base = tonumber(base), slots = count * width, width = tonumber(width)}
  end
  return owners
end
local function fieldOf(at)
  for _, owner in ipairs(ownersOf()) do
    local offset = at - owner.base
    if offset >= 0 and offset < owner.slots then
      return (owner.first + offset % owner.width) .. ':' .. math.floor(offset / owner.width)
    end
  end
  return at .. ':0'
end
local function slotOf(step, member)
  for _, owner in ipairs(ownersOf()) do
    local inner = step - owner.first
    if inner >= 0 and inner < owner.width then return owner.base + member * owner.width + inner end
  end
  return step
end`;

/** Adds a run to the index of its namespace. The garbage collector renews the expiry. */
export const indexLua = `
local function enterIndex(index, uid)
  redis.call('HSET', index, uid, '')
  redis.call('EXPIRE', index, ${endedRunTtlSeconds})
end`;

/** Deletes a run's backlog count for every queue that its head names. */
export const backlogCountsLua = `
local function leaveLedger(head, ledgers, uid)
  for _, field in ipairs(redis.call('HKEYS', head)) do
    if string.sub(field, 1, 2) == 'q:' then
      redis.call('HDEL', ledgers .. string.sub(field, 3), uid)
      redis.call('HDEL', head, field)
    end
  end
end`;
