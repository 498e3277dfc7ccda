-- Part of `advance.lua`: `core/workflow/state/expanded-map.ts` in Lua. `fieldOf(at)` returns the field under which the
-- result or failure of a state slot (a task's stored state) is retained, and `slotOf(step, member)` returns the slot.
-- The head is read only once, at the first call, so a map that expands later is missed. In a run without maps it is not
-- read at all.
--
-- It needs the locals `head` and `expanded`, the head's field `maps`. That is `1` once an outermost map has been
-- expanded. Inner maps make the head long, so in a run with these the field then caches a list of the outermost maps,
-- and later calls read nothing else.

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
end
