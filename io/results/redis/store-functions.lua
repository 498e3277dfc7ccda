-- Included by the scripts that store task results. `store(key, ttl, text)` is Celery's `GET; SETEX; PUBLISH`, done
-- atomically. It returns 0 if a SUCCESS is already stored, and otherwise 1. A `ttl` of 0 keeps the result forever.
-- `put` does the same for a key that is known not to exist.

local function succeeded(key)
  local head = redis.call('GETRANGE', key, 0, 63)
  if head == '' then return false end
  local status = string.match(head, '^{%s*"status":%s*"([^"]*)"')
  if status then return status == 'SUCCESS' end
  local text = redis.call('GET', key)
  local ok, meta = pcall(cjson.decode, text)
  if ok then return type(meta) == 'table' and meta.status == 'SUCCESS' end
  -- A result in pickle or msgpack begins with its state, and one in YAML has a line for it.
  return string.find(head, 'status.-SUCCESS') ~= nil or string.find(text, '\nstatus: SUCCESS\n', 1, true) ~= nil
end
local function put(key, ttl, text)
  if ttl == '0' then redis.call('SET', key, text) else redis.call('SETEX', key, ttl, text) end
  redis.call('PUBLISH', key, text)
  return 1
end
local function store(key, ttl, text)
  return succeeded(key) and 0 or put(key, ttl, text)
end
