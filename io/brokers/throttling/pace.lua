-- Paces the starts of a queue, or of one of its keys, after an API has refused a call (`spec.throttle`). The scripts
-- that claim messages include this file. `report-call.lua` begins a pause, and chooses the pace.
--
-- The state is a JSON object under `BrokerKeys.throttled`. These of its fields matter here, with the server's times:
-- - pacedUntilMs: when the pace ends, unless another call is refused. Absent if there has been no pause.
-- - nextMs: when the next start is due.
-- - starts: the number of starts since the pause. The first is the trial, and the second waits `trialMs` for it.
-- - intervalMs, growth: the time between two starts, and how fast it shrinks.
-- - size: the number of messages in one start. It is above 1 for batches, each of which is one request to the API.
-- - left: how many messages of the latest start have not been claimed.

-- Returns nil unless the state under this Redis key limits the starts now.
local function openPace(stateKey, nowMs)
  local state = cjson.decode(redis.call('GET', stateKey) or '{}')
  if not state.nextMs or state.pacedUntilMs <= nowMs then return end
  local pace = {awaitsTrial = state.starts <= 1}

  -- As under a rate limit, starts that were just missed may be taken together.
  local function dueMs() return math.max(state.nextMs, nowMs - (state.starts > 1 and CATCH_UP_MS or 0)) end

  function pace.waitMs() return state.left > 0 and 0 or math.max(0, math.ceil(dueMs() - nowMs)) end

  -- How many messages may be claimed now.
  function pace.allowed()
    if dueMs() > nowMs then return state.left end
    return state.left + state.size * (1 + math.floor((nowMs - dueMs()) / state.intervalMs))
  end

  function pace.record(messages)
    state.left = state.left - messages
    while state.left < 0 do
      state.nextMs = dueMs() + math.max(state.intervalMs, state.starts == 0 and state.trialMs or 0)
      state.starts, state.left = state.starts + 1, state.left + state.size
      -- The rate rises slowly near the one that was measured, and then ever faster, because the limit may be gone.
      state.intervalMs = math.max(0.1, state.intervalMs / (1 + state.growth * state.starts))
    end
    redis.call('SET', stateKey, cjson.encode(state), 'KEEPTTL')
  end

  -- For a message that was claimed, but waits for its eta instead of starting.
  function pace.refund()
    if state.starts > 0 then pace.record(-1) end
  end

  return pace
end
