-- Deletes all backlog counts of a run. A backlog count is the number of the run's due tasks that the operator holds
-- back for one queue. The run's head, its hash of metadata, has a field `q:<queue>` for each such count.

local function clearBacklogCounts(head, backlogPrefix, uid)
  for _, field in ipairs(redis.call('HKEYS', head)) do
    if string.sub(field, 1, 2) == 'q:' then
      redis.call('HDEL', backlogPrefix .. string.sub(field, 3), uid)
      redis.call('HDEL', head, field)
    end
  end
end
