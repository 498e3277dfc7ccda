-- Deletes a run's backlog count (its due tasks that the operator holds back) for every queue that its head (its hash of
-- metadata) names.

local function clearBacklogCounts(head, backlogPrefix, uid)
  for _, field in ipairs(redis.call('HKEYS', head)) do
    if string.sub(field, 1, 2) == 'q:' then
      redis.call('HDEL', backlogPrefix .. string.sub(field, 3), uid)
      redis.call('HDEL', head, field)
    end
  end
end
