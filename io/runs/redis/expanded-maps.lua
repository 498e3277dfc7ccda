-- Part of `advance.lua`. A run stores the state of each task in a numbered slot, and its result in a hash field named
-- `step:member`. This file converts between the two, as `core/runs/workflow/state/expanded-map.ts` does: `fieldOf(at)`
-- returns the field of a slot, and `slotOf(step, member)` returns the slot.
--
-- The conversion needs the layout of the run's maps, which is in its head (its hash of metadata). The head is read only
-- at the first call, so a map that expands later in the same script is missed. A run without maps needs no read.
--
-- The including script defines `head`, the key of the head, and `expanded`, the value of the head's field `maps`. That
-- field is `1` once an outermost map has been expanded. Nested maps make the head long. In a run that has them, the
-- field therefore caches the layout of the outermost maps instead, and later scripts read only that field.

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
