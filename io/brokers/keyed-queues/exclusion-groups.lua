-- Part of `open-key-queues.lua`: keeps calls that cannot be merged from running at the same time. `unique` merges equal
-- calls into a deduplication group, of which one call runs (`unique.lua`). Several such groups must run one at a time
-- in two cases: their calls are equal except for the application's headers, or they have the same key under
-- `strictOrder`. Together they form an exclusion group (`family` in Redis keys and fields). One of its deduplication
-- groups is the owner. Only the owner may be in a per-key queue or run.
--
-- - family$<name>: a sorted set of the names of the deduplication groups in one exclusion group. The owner has the
--   score -1. A group that is ready to run has the score of its waiting message. A group that is not ready has +inf. An
--   exclusion group of equal calls is named after its first member.
-- - families: a sorted set of the names of all exclusion groups, scored by the millisecond at which they began.

-- Uses `store` (`store.lua`) and `roundRobin` (`round-robin.lua`).
local function openExclusionGroups(store, roundRobin)
  local call = redis.call
  local base, now, digits = store.base, store.now, store.digits

  local OWNER = -1
  local exclusionGroups = base .. 'families'
  local hasAnyGroup

  local function hasExclusionGroup(name)
    if hasAnyGroup == nil then hasAnyGroup = call('EXISTS', exclusionGroups) == 1 end
    return hasAnyGroup and call('EXISTS', base .. 'family$' .. name) == 1
  end

  -- Returns the name and score of the deduplication group that is the owner, or that runs next.
  local function headOf(exclusion) return roundRobin.firstIn(base .. 'family$' .. exclusion) end

  -- Stores the score of a deduplication group, or removes the group if `score` is nil. Returns the group that is to
  -- become the owner.
  local function updateExclusionGroup(exclusion, name, score)
    local set = base .. 'family$' .. exclusion
    if score then call('ZADD', set, score, name) else call('ZREM', set, name) end
    local head, headScore = roundRobin.firstIn(set)
    if not head then
      call('ZREM', exclusionGroups, exclusion)
      return
    end
    call('ZADD', exclusionGroups, 'NX', digits(now), exclusion)
    hasAnyGroup = true
    if headScore ~= OWNER and headScore < math.huge then return head end
  end

  local function removeExclusionGroups()
    for _, exclusion in ipairs(call('ZRANGE', exclusionGroups, 0, -1)) do call('UNLINK', base .. 'family$' .. exclusion) end
    call('UNLINK', exclusionGroups)
  end

  return {
    OWNER = OWNER, groupsKey = exclusionGroups, hasExclusionGroup = hasExclusionGroup, headOf = headOf,
    updateExclusionGroup = updateExclusionGroup, removeExclusionGroups = removeExclusionGroups,
  }
end
