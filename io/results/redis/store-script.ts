// Lua sources for Celery's result backend in Redis: storing and publishing results without ever overwriting a success,
// and previewing results without fetching them.
import { endNumberField } from '#core/celery/end-number.ts';

/**
 * Defines the Lua function `store(key, ttl, text)`: Celery's `GET; SETEX; PUBLISH`, done atomically. It returns 0 if a
 * SUCCESS is already stored. A `ttl` of 0 keeps the result forever. `put` does the same for a key that is known not to
 * exist.
 */
export const storeFunction = `
local function succeeded(key)
  local head = redis.call('GETRANGE', key, 0, 63)
  if head == '' then return false end
  local status = string.match(head, '^{%s*"status":%s*"([^"]*)"')
  if status then return status == 'SUCCESS' end
  local text = redis.call('GET', key)
  local ok, meta = pcall(cjson.decode, text)
  if ok then return type(meta) == 'table' and meta.status == 'SUCCESS' end
  -- Pickle and msgpack begin with the state, YAML has a line for it.
  return string.find(head, 'status.-SUCCESS') ~= nil or string.find(text, '\\nstatus: SUCCESS\\n', 1, true) ~= nil
end
local function put(key, ttl, text)
  if ttl == '0' then redis.call('SET', key, text) else redis.call('SETEX', key, ttl, text) end
  redis.call('PUBLISH', key, text)
  return 1
end
local function store(key, ttl, text)
  return succeeded(key) and 0 or put(key, ttl, text)
end
`;

/**
 * Stores results. KEYS: the results. ARGV: a JSON list with each key's TTL in seconds as a string, the text for each
 * key, then a JSON list with the `keepsEndsFrom` of each key, or false.
 */
export const storeScript = `${storeFunction}
local answers, ttls, keepsEndsFrom = {}, cjson.decode(ARGV[1]), cjson.decode(ARGV[#ARGV])
local function ended(key, from)
  local status = string.match(redis.call('GETRANGE', key, 0, 63), '^{%s*"status":%s*"([^"]*)"')
  if status ~= 'FAILURE' and status ~= 'REVOKED' then return false end
  return tonumber(string.match(redis.call('GETRANGE', key, -64, -1), ', "${endNumberField}": (%d+)}$') or 0) >= from
end
for i, key in ipairs(KEYS) do
  local isKept = keepsEndsFrom[i] and ended(key, keepsEndsFrom[i])
  answers[i] = isKept and 0 or store(key, ttls[i], ARGV[i + 1])
end
return answers
`;

/**
 * Returns the length, the first 32 bytes and the tail of each result, as one flat list. KEYS: the results. ARGV: the
 * minimum length for which the tail is returned, and the size of the tail.
 */
export const previewScript = `
local answers = {}
for i, key in ipairs(KEYS) do
  -- A key of another type holds no result, and must not hide the others.
  local length = tonumber(redis.pcall('STRLEN', key)) or 0
  answers[i * 3 - 2] = length
  answers[i * 3 - 1] = length == 0 and '' or redis.call('GETRANGE', key, 0, 31)
  answers[i * 3] = length < tonumber(ARGV[1]) and '' or redis.call('GETRANGE', key, -tonumber(ARGV[2]), -1)
end
return answers
`;
