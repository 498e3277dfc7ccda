-- Part of `open-key-queues.lua`: makes related deduplication groups (`unique.lua`) run one at a time. An exclusion group
-- (`family` in keys and fields) consists of equal calls whose application headers differ, or with `strictOrder` of all
-- calls of one key. Only its owner, one of its deduplication groups, may be in a per-key queue or run.
--
-- - family$<name>: a sorted set of the names of its deduplication groups. The owner has the score -1, a group that is
--   due has the score of its waiting message, and any other has +inf. An exclusion group of equal calls is named after
--   its first member.
-- - families: a sorted set of the names of all exclusion groups, scored by the millisecond of their latest check.

local OWNER = -1
local families = base .. 'families'
local hasExclusionGroups

local function hasFamily(name)
  if hasExclusionGroups == nil then hasExclusionGroups = call('EXISTS', families) == 1 end
  return hasExclusionGroups and call('EXISTS', base .. 'family$' .. name) == 1
end

-- Returns the name and score of the deduplication group that is the owner, or that runs next.
local function headOf(family) return firstIn(base .. 'family$' .. family) end

-- Stores the score of a deduplication group, or removes the group if `score` is nil. Returns the group that is to
-- become the owner.
local function updateFamily(family, name, score)
  local set = base .. 'family$' .. family
  if score then call('ZADD', set, score, name) else call('ZREM', set, name) end
  local head, headScore = firstIn(set)
  if not head then
    call('ZREM', families, family)
    return
  end
  call('ZADD', families, 'NX', digits(now), family)
  hasExclusionGroups = true
  if headScore ~= OWNER and headScore < math.huge then return head end
end

local function removeFamilies()
  for _, family in ipairs(call('ZRANGE', families, 0, -1)) do call('UNLINK', base .. 'family$' .. family) end
  call('UNLINK', families)
end
